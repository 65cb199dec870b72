package io.omnipaxos.autoconfigure.internal;

import io.omnipaxos.autoconfigure.internal.ApplicationName.Origin;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class ApplicationNameTests {

	@Test
	void anApplicationWithoutANameIsToldByItsPackage() {
		assertThat(nameIn("com.example.shop"))
			.isEqualTo(new ApplicationName("omnipaxos", "com.example.shop", Origin.PACKAGE));
	}

	/** Such as a script of one file. */
	@Test
	void anApplicationWithoutANameAndAPackageHasTheUsualOne() {
		assertThat(nameIn("")).isEqualTo(new ApplicationName("omnipaxos", "omnipaxos", Origin.PACKAGE));
	}

	private static ApplicationName nameIn(String basePackage) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		AutoConfigurationPackages.register(beans, basePackage);
		return ApplicationName.of("omnipaxos", new MockEnvironment(), beans);
	}

}
