package io.omnipaxos.session;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.session.OmniPaxosSessionAutoConfiguration.Sessions;
import jakarta.servlet.Filter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.session.autoconfigure.SessionProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.security.core.session.SessionRegistryImpl;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.socket.WebSocketHandler;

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

		@Bean
		LocalRegistries omniPaxosLocalSessionRegistries(ObjectProvider<SessionRegistryImpl> registries) {
			return new LocalRegistries(registries);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ WebSocketHandler.class, SimpMessagingTemplate.class, DispatcherServlet.class })
	static class Stomp {

		@Bean
		StompConnections omniPaxosSessionStompConnections() {
			return new StompConnections();
		}

		@Bean
		static StompConnections.Handshakes omniPaxosSessionHandshakes() {
			return new StompConnections.Handshakes();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MockHttpSession.class)
	static class Mocks {

		@Bean
		FilterRegistrationBean<Filter> omniPaxosMockMvcSessionFilter(SessionProperties properties,
				ObjectProvider<CookieSerializer> cookies) {
			return Sessions.afterSpringSession(new MockMvcSessions(cookies.getIfUnique(DefaultCookieSerializer::new)),
					properties);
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
