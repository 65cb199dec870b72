package io.omnipaxos.autoconfigure.actuate;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.work.OmniPaxosWorkActuatorAutoConfiguration;
import io.omnipaxos.autoconfigure.work.OmniPaxosWorkAutoConfiguration;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.Durable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class EndpointConditionsTests {

	private final ApplicationContextRunner shop = new ApplicationContextRunner().withUserConfiguration(Shop.class)
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY);

	@Test
	void endpointsThatAreOnlyExposedOverJmxExist() {
		this.shop.withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=*")
			.run((context) -> assertThat(context).hasBean("omniPaxosEndpoint").hasBean("omniPaxosWorkEndpoint"));
	}

	@Test
	void anApplicationWithoutTheActuatorStarts() {
		this.shop
			.withClassLoader(
					new FilteredClassLoader("org.springframework.boot.actuate", "org.springframework.boot.health"))
			.run((context) -> assertThat(context).hasSingleBean(OmniPaxosNode.class)
				.doesNotHaveBean("omniPaxosEndpoint")
				.doesNotHaveBean("omniPaxosWorkEndpoint"));
	}

	/** This import makes Spring read the class files, as it does in an application. */
	@ImportAutoConfiguration({ OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
			OmniPaxosLockAutoConfiguration.class, OmniPaxosWorkAutoConfiguration.class,
			OmniPaxosEndpointAutoConfiguration.class, OmniPaxosWorkActuatorAutoConfiguration.class })
	static class Shop {

		@Durable
		void send(String receipt) {
		}

	}

}
