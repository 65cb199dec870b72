package io.omnipaxos.session;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.session.OmniPaxosSessionAutoConfiguration.Sessions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.session.SessionRepository;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns at the start if sessions, or things that belong to them, are not shared. It names
 * classes by text, because their libraries are optional.
 */
record SetupCheck(ConfigurableApplicationContext context) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(SetupCheck.class);

	private static final String OAUTH2 = "org.springframework.security.oauth2.client.";

	private static final String FILTER_CHAIN = "org.springframework.security.web.SecurityFilterChain";

	private static final String SOCKET = "org.springframework.web.socket.";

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
			checkWebSockets();
			Sessions.sessionScoped(this.context.getBeanFactory()).forEach(this::checkSessionScoped);
		}
		else if (!repositories.isEmpty()) {
			logger.warn("The session starter does nothing, because the application has the SessionRepository {}."
					+ " Remove that bean to use the starter. Otherwise: {}", repositories, UNUSED);
		}
	}

	private void checkSecurity() {
		StoredFields.logins(this.context).forEach((type) -> checkFields("a login with " + type.getName(), type));
		if (has("org.springframework.security.core.session.SessionRegistryImpl")) {
			logger.warn("The application's SessionRegistryImpl knows only the logins at this instance, so"
					+ " maximumSessions holds per instance. Remove that bean, and inject the starter's SessionRegistry");
		}
		if (has(FILTER_CHAIN)) {
			LoginCheck.run(this.context);
		}
		if (has(OAUTH2 + "InMemoryOAuth2AuthorizedClientService")
				&& has(OAUTH2 + "web.AuthenticatedPrincipalOAuth2AuthorizedClientRepository")) {
			logger.warn("All instances share OAuth2 logins, but access tokens stay at the instance that received them."
					+ " If the application uses the tokens, define an HttpSessionOAuth2AuthorizedClientRepository bean");
		}
	}

	private void checkListeners() {
		listeners("jakarta.servlet.http.HttpSessionAttributeListener").forEach(
				(name) -> logger.warn("Spring Session does not call the HttpSessionAttributeListener {}. Call its code"
						+ " where the application sets the attribute", name));
		listeners("jakarta.servlet.http.HttpSessionIdListener")
			// The starter itself tells a SessionRegistryImpl about new IDs.
			.filter((name) -> !name.equals("org.springframework.security.web.session.HttpSessionEventPublisher"))
			.forEach((name) -> logger.warn(
					"Spring Session does not call the HttpSessionIdListener {}. Call its code"
							+ " after the login, or listen for Spring Security's SessionFixationProtectionEvent",
					name));
		if (has("org.springframework.boot.web.server.servlet.WebListenerRegistrar")) {
			logger.warn("A @WebListener is not told about shared sessions. If it is an HttpSessionListener, annotate"
					+ " it with @Component instead");
		}
	}

	/** Returns the class names of the listeners that are beans, or in registrations. */
	private Stream<String> listeners(String name) {
		Class<?> type = ClassUtils.resolveClassName(name, this.context.getClassLoader());
		Stream<Class<?>> beans = Stream.of(this.context.getBeanNamesForType(type))
			.map((bean) -> Objects.requireNonNullElse(this.context.getType(bean), type));
		Stream<Class<?>> registered = this.context.getBeanProvider(ServletListenerRegistrationBean.class)
			.stream()
			.filter((registration) -> registration.isEnabled())
			.<Object>map((registration) -> registration.getListener())
			.filter(type::isInstance)
			.map(Object::getClass);
		return Stream.concat(beans, registered)
			.map((listener) -> ClassUtils.getUserClass(listener).getName())
			.distinct();
	}

	private void checkWebSockets() {
		if (has(FILTER_CHAIN) && (has(SOCKET + "config.annotation.WebSocketConfigurer")
				|| has(SOCKET + "server.standard.ServerEndpointExporter"))) {
			logger.warn("A logout closes STOMP connections, but not those of a WebSocketHandler or a @ServerEndpoint."
					+ " Note the session's ID in the handshake, and close them at Spring Session's SessionDestroyedEvent");
		}
	}

	private void checkFields(String subject, Class<?> type) {
		if (this.context.containsBean("springSessionConversionService")) {
			return;
		}
		try {
			Set<String> obstacles = StoredFields.obstacles(type, this.context);
			if (!obstacles.isEmpty()) {
				logger.warn(
						"A session can't store {}, so requests will fail or find empty fields. Make {} implement"
								+ " Serializable, or make fields that need not be stored transient",
						subject, String.join(", ", obstacles));
			}
		}
		catch (IllegalStateException | TypeNotPresentException | LinkageError ex) {
			logger.debug("The fields of {} refer to a missing class, and were not checked", subject, ex);
		}
	}

	private void checkSessionScoped(String name) {
		Class<?> type = this.context.getType(name, false);
		if (type == null) {
			return;
		}
		String bean = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
		checkFields("the session-scoped bean '%s'".formatted(bean), type);
		if (hasDestroyMethod(type)) {
			logger
				.warn("Spring Session does not call the @PreDestroy or destroy method of the session-scoped bean '{}'."
						+ " Move its code to sessionDestroyed of an HttpSessionListener bean", bean);
		}
	}

	private static boolean hasDestroyMethod(Class<?> type) {
		return DisposableBean.class.isAssignableFrom(type) || AutoCloseable.class.isAssignableFrom(type)
				|| Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
					.anyMatch((method) -> AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PreDestroy"));
	}

	private boolean has(String type) {
		ClassLoader classes = this.context.getClassLoader();
		return ClassUtils.isPresent(type, classes)
				&& this.context.getBeanNamesForType(ClassUtils.resolveClassName(type, classes)).length > 0;
	}

}
