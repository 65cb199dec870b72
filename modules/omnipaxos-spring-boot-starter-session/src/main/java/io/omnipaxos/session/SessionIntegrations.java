package io.omnipaxos.session;

import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.core.session.SessionRegistry;

/** Beans for optional libraries, if the starter provides the sessions. */
final class SessionIntegrations {

	private SessionIntegrations() {
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SessionRegistry.class)
	static class Security {

		@Bean
		@ConditionalOnMissingBean
		SessionRegistry omniPaxosSessionRegistry(ClusterSessionRepository sessions) {
			return new ClusterSessionRegistry(sessions);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class Meters {

		@Bean
		SessionMetrics omniPaxosSessionMetrics(Capacity capacity) {
			return new SessionMetrics(capacity);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
	@ConditionalOnEnabledHealthIndicator("omnipaxos-sessions")
	static class Health {

		@Bean
		SessionsHealthIndicator omniPaxosSessionsHealthContributor(Capacity capacity) {
			return new SessionsHealthIndicator(capacity);
		}

	}

}
