package io.omnipaxos.session;

import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.session.SessionRepository;
import org.springframework.util.ClassUtils;

/**
 * Warns at the start if sessions, or things that belong to them, are not shared. It names
 * classes by text, because their libraries are optional.
 */
record SetupCheck(ApplicationContext context) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(SetupCheck.class);

	private static final String OAUTH2 = "org.springframework.security.oauth2.client.";

	private static final String UNUSED = "Remove the starter, or set 'omnipaxos.session.enabled=false'";

	@Override
	public void afterSingletonsInstantiated() {
		List<String> repositories = List.of(this.context.getBeanNamesForType(SessionRepository.class));
		if (this.context instanceof ReactiveWebApplicationContext) {
			logger.warn("The session starter does nothing in a WebFlux application: it shares only the HttpSession of"
					+ " servlets. Share the WebSession with Spring Session for Redis. {}", UNUSED);
		}
		else if (this.context.getBeanNamesForType(ClusterSessionRepository.class).length > 0) {
			checkSecurity();
			checkListeners();
		}
		else if (!repositories.isEmpty()) {
			logger.warn("The session starter does nothing, because the application has the SessionRepository {}."
					+ " Remove that bean to use the starter. Otherwise: {}", repositories, UNUSED);
		}
	}

	private void checkSecurity() {
		if (has("org.springframework.security.core.session.SessionRegistryImpl")) {
			logger.warn("The application's SessionRegistryImpl knows only the logins at this instance, so"
					+ " maximumSessions holds per instance. Remove that bean, and inject the starter's SessionRegistry");
		}
		if (has(OAUTH2 + "InMemoryOAuth2AuthorizedClientService")
				&& has(OAUTH2 + "web.AuthenticatedPrincipalOAuth2AuthorizedClientRepository")) {
			logger.warn("All instances share OAuth2 logins, but access tokens stay at the instance that received them."
					+ " If the application uses the tokens, define an HttpSessionOAuth2AuthorizedClientRepository bean");
		}
	}

	private void checkListeners() {
		if (has("jakarta.servlet.http.HttpSessionAttributeListener")) {
			logger.warn("Spring Session does not call an HttpSessionAttributeListener. Call its code where the"
					+ " application sets the attribute");
		}
		if (has("org.springframework.boot.web.server.servlet.WebListenerRegistrar")) {
			logger.warn("A @WebListener is not told about shared sessions. If it is an HttpSessionListener, annotate"
					+ " it with @Component instead");
		}
	}

	private boolean has(String type) {
		ClassLoader classes = this.context.getClassLoader();
		return ClassUtils.isPresent(type, classes)
				&& this.context.getBeanNamesForType(ClassUtils.resolveClassName(type, classes)).length > 0;
	}

}
