package com.example.checkout;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

@Tag("full")
@OmniPaxosTest(properties = "spring.profiles.active=test",
		classes = { CheckoutApplication.class, FakeServicesTests.Fakes.class })
class FakeServicesTests {

	private static final Checkout.Services services = mock();

	@Test
	void eachNodeHasTheProfileAndTheFake(TestCluster cluster) {
		assertThat(cluster.context(2).getEnvironment().getActiveProfiles()).containsExactly("test");
		assertThat(cluster.bean(2, Checkout.Services.class)).isSameAs(services);
	}

	@TestConfiguration
	static class Fakes {

		@Bean
		@Primary
		Checkout.Services fakeServices() {
			return services;
		}

	}

}
