package io.omnipaxos.autoconfigure.internal.settings;

import java.net.URI;
import java.util.Map;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceVariablesTests {

	@Test
	void servicesThatAreNamedLikePropertiesSetNothing() {
		StandardEnvironment pod = new StandardEnvironment() {

			@Override
			public Map<String, Object> getSystemEnvironment() {
				return Map.of("OMNIPAXOS_PEERS_SERVICE_HOST", "10.0.0.1", "OMNIPAXOS_PEERS_PORT", "tcp://10.0.0.1:80",
						"OMNIPAXOS_TRANSPORT_PORT", "tcp://10.0.0.2:80", "OMNIPAXOS_UI_SERVICE_HOST", "10.0.0.3",
						"OMNIPAXOS_PEERS_2", "http://kv-2:8080");
			}

		};

		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Settings.class)
			.web(WebApplicationType.NONE)
			.environment(pod)
			.run()) {
			assertThat(application.getBean(OmniPaxosProperties.class).peers())
				.isEqualTo(Map.of(2L, URI.create("http://kv-2:8080")));
			assertThat(application.getEnvironment().getProperty("omnipaxos.transport.port")).isNull();
			assertThat(application.getEnvironment().getProperty("OMNIPAXOS_UI_SERVICE_HOST")).isEqualTo("10.0.0.3");
		}
	}

	@EnableConfigurationProperties(OmniPaxosProperties.class)
	static class Settings {

	}

}
