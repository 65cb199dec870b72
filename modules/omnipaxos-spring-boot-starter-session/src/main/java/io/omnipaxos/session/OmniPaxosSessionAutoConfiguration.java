package io.omnipaxos.session;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionProperties;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.convert.ConversionService;
import org.springframework.session.MapSession;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.web.http.CookieHttpSessionIdResolver;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.HttpSessionIdResolver;
import org.springframework.util.unit.DataSize;
import org.springframework.web.context.WebApplicationContext;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link SessionRepository} in a
 * servlet application. A request sees every login, change and logout that was answered
 * before, on any instance, with the exceptions in {@code docs/guides/sessions.md}.
 * <p>
 * The end of a session is also published for up to 100 of its earlier IDs, without
 * attributes. A listener that is a minute behind may miss starts and attributes. About
 * 6,000 events behind, it also misses ends, and the log has a warning. A restarted
 * instance with a slow clock may repeat some events.
 * <p>
 * The browser may receive the start of a long page before the session is saved. If the
 * page's images need these changes, make them in the controller, and call
 * {@code flushBuffer()}. It may also receive a {@code @ResponseBody} before
 * {@code @SessionAttributes} are saved or removed. If concurrent requests log in
 * different users with one session, the browser may lose that session. The changes of one
 * request must fit in 75% of {@code omnipaxos.limits.max-entry-size}.
 * <p>
 * A crash can lose the access times of its last second. STOMP messages only extend a
 * session with Spring Session's {@code AbstractSessionWebSocketMessageBrokerConfigurer}.
 * Searches for a user's sessions skip those that they can't read.
 * {@code jdk.serialFilter} applies to attributes.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = SessionAutoConfiguration.class)
public final class OmniPaxosSessionAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosSessionAutoConfiguration.class);

	private static final String ENABLED = "omnipaxos.session.enabled";

	@Bean
	StateType<SessionTable> omniPaxosSessionsStateType() {
		return SessionTable.type();
	}

	@Bean
	@Lazy(false)
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	SetupCheck omniPaxosSessionSetupCheck(ConfigurableApplicationContext context) {
		return new SetupCheck(context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnMissingBean(SessionRepository.class)
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	@EnableConfigurationProperties({ Settings.class, SessionProperties.class })
	@Import({ HttpSessionConfiguration.class, StaticFiles.class, SessionIntegrations.Security.class,
			SessionIntegrations.Stomp.class, SessionIntegrations.Meters.class, SessionIntegrations.Health.class,
			SessionIntegrations.Mocks.class })
	static class Sessions {

		@Bean
		@Lazy(false)
		ClusterSessionRepository sessionRepository(Replicated<SessionTable> table, OmniPaxosNode node,
				ObjectProvider<SessionIdGenerator> ids, ObjectProvider<ProgressWatch> watch,
				ConfigurableApplicationContext context, AttributeCodec codec, Capacity capacity, SessionEvents events) {
			// Also without peers: a node that uses discovery does not know them yet.
			if (!node.transport().provesPeers()) {
				throw new IllegalStateException("Sessions need authenticated peers, because a peer could forge logins"
						+ " and run code here. Set 'omnipaxos.transport.secret' on all nodes");
			}
			logger.info("All instances share the HTTP sessions. Of concurrent changes to one attribute, only one is"
					+ " kept, and AsyncContext.complete() saves none. See docs/guides/sessions.md");
			return new ClusterSessionRepository(new TableCalls(table, () -> cause(table, node, watch.getObject())),
					codec, ids.getIfUnique(UuidSessionIdGenerator::getInstance),
					sessionScoped(context.getBeanFactory()), timeoutOf(context), capacity, events);
		}

		private static Duration timeoutOf(ConfigurableApplicationContext context) {
			return Objects.requireNonNullElse(context.getBean(SessionTimeout.class).getTimeout(),
					MapSession.DEFAULT_MAX_INACTIVE_INTERVAL);
		}

		private static String cause(Replicated<SessionTable> table, OmniPaxosNode node, ProgressWatch watch) {
			if (table.log().indexes().decided() == 0 && table.log().leader().isEmpty()
					&& node.logs().stream().anyMatch((other) -> other.leader().isPresent())) {
				return "It is a new log, and starts once the other instances have the session starter, too";
			}
			HealthReason reason = watch.health().reason(table.log());
			return (reason != null) ? reason.text() : "Check the database, or the connections between the instances";
		}

		@Bean
		AttributeCodec omniPaxosSessionCodec(Settings settings, ConfigurableListableBeanFactory beans,
				@Qualifier("springSessionConversionService") @Nullable ConversionService conversions) {
			AllowedClasses allowed = new AllowedClasses(settings.allowedPackages(),
					AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
			return (conversions != null) ? new AttributeCodec(conversions)
					: AttributeCodec.javaSerialization(allowed, beans);
		}

		@Bean
		Capacity omniPaxosSessionCapacity(Replicated<SessionTable> table, Settings settings) {
			return new Capacity(table, settings.maxSizeIn(Runtime.getRuntime().maxMemory()).toBytes(),
					settings.maxSize() != null);
		}

		static Set<String> sessionScoped(ConfigurableListableBeanFactory beans) {
			return Stream.of(beans.getBeanDefinitionNames())
				.filter((name) -> WebApplicationContext.SCOPE_SESSION.equals(beans.getBeanDefinition(name).getScope()))
				.collect(Collectors.toUnmodifiableSet());
		}

		@Bean
		SessionEvents omniPaxosSessionEventPublisher(Replicated<SessionTable> table, AttributeCodec codec,
				ApplicationEventPublisher publisher) {
			return new SessionEvents(table, codec, publisher, System.currentTimeMillis());
		}

		@Bean
		@Lazy(false)
		Subscription omniPaxosSessionEvents(SessionEvents events) {
			return events.follow();
		}

		@Bean
		FilterRegistrationBean<RequestFilter> omniPaxosSessionFilter(SessionProperties properties) {
			FilterRegistrationBean<RequestFilter> filter = new FilterRegistrationBean<>(new RequestFilter());
			filter.setOrder(Math.max(properties.getServlet().getFilterOrder(), Integer.MIN_VALUE + 1) - 1);
			return filter;
		}

		@Bean
		FilterRegistrationBean<Filter> omniPaxosSessionCookieFilter(SessionProperties properties,
				ObjectProvider<HttpSessionIdResolver> resolver, ObjectProvider<CookieSerializer> serializer) {
			CookieHttpSessionIdResolver standard = new CookieHttpSessionIdResolver();
			serializer.ifUnique(standard::setCookieSerializer);
			return afterSpringSession(new EarlyCookie(resolver.getIfUnique(() -> standard)), properties);
		}

		static FilterRegistrationBean<Filter> afterSpringSession(Filter filter, SessionProperties properties) {
			FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
			registration.setOrder(Math.min(properties.getServlet().getFilterOrder(), Integer.MAX_VALUE - 1) + 1);
			registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC, DispatcherType.ERROR);
			return registration;
		}

	}

	@ConfigurationProperties("omnipaxos.session")
	record Settings(@Nullable DataSize maxSize, @DefaultValue List<String> allowedPackages) {

		Settings {
			if (maxSize != null && maxSize.toKilobytes() < 1) {
				throw new InvalidConfigurationPropertyValueException("omnipaxos.session.max-size", maxSize,
						"must be at least 1KB. Write it with a unit, such as 32MB");
			}
		}

		/** Crawlers can fill any limit, so most of the room stays for other states. */
		DataSize maxSizeIn(long heap) {
			return (this.maxSize != null) ? this.maxSize
					: DataSize.ofBytes(Math.min(DataSize.ofMegabytes(64).toBytes(), heap / 16));
		}

	}

}
