package io.omnipaxos.boot.test;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
@TestPropertySource(properties = "bank=sandbox")
class IgnoredAnnotationsTests {

	@Nested
	@OmniPaxosTest
	class Cluster extends Base {

		@Nested
		@MockitoSpyBean(types = Runnable.class)
		@MockitoSpyBean(types = Readable.class)
		class Inner {

			@Test
			void eachGetsOneWarningWithTheAttributeToUse(CapturedOutput output) {
				assertThat(output.getAll().lines().filter((line) -> line.contains("has no effect"))).hasSize(6);
				assertThat(output).containsPattern("@TestPropertySource on IgnoredAnnotationsTests .*properties =")
					.containsPattern("@ActiveProfiles in @Sandbox on .*Cluster .*spring.profiles.active")
					.containsPattern("@DynamicPropertySource on .*Cluster.database .*properties =")
					.containsPattern("@MockitoBean on .*Cluster.bank .*classes =")
					.containsPattern("@TestBean on .*Cluster.mailer .*classes =")
					.containsPattern("@MockitoSpyBean on .*Inner .*classes =");
			}

		}

	}

	@Sandbox
	abstract static class Base implements Containers {

		@MockitoBean
		Runnable bank;

		@TestBean
		Runnable mailer;

	}

	interface Containers {

		@DynamicPropertySource
		static void database(DynamicPropertyRegistry registry) {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@ActiveProfiles("test")
	@interface Sandbox {

	}

}
