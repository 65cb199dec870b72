package io.omnipaxos.session;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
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
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.convert.ConversionService;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.util.unit.DataSize;
import org.springframework.web.context.WebApplicationContext;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link SessionRepository} in a
 * servlet application. A request sees every login, change and logout that was answered
 * before, on any instance, with the exceptions in {@code docs/guides/sessions.md}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = SessionAutoConfiguration.class)
public final class OmniPaxosSessionAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosSessionAutoConfiguration.class);

	@Bean
	StateType<SessionTable> omniPaxosSessionsStateType() {
		return SessionTable.type();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnMissingBean(SessionRepository.class)
	@ConditionalOnBooleanProperty(name = "omnipaxos.session.enabled", matchIfMissing = true)
	@EnableConfigurationProperties({ Settings.class, SessionProperties.class })
	@Import(SpringHttpSessionConfiguration.class)
	static class Sessions {

		@Bean
		@Lazy(false)
		ClusterSessionRepository sessionRepository(Replicated<SessionTable> table, OmniPaxosNode node,
				Settings settings, ObjectProvider<SessionIdGenerator> ids, ConfigurableApplicationContext context,
				@Qualifier("springSessionConversionService") @Nullable ConversionService conversions) {
			// Also without peers: a node that uses discovery does not know them yet.
			if (!node.transport().provesPeers()) {
				throw new IllegalStateException("Sessions need authenticated peers, because a peer could forge logins"
						+ " and run code here. Set 'omnipaxos.transport.secret' on all nodes");
			}
			logger.info("All instances share the HTTP sessions. Of concurrent changes to one attribute, only one is"
					+ " kept, and AsyncContext.complete() saves none. See docs/guides/sessions.md");
			AllowedClasses allowed = new AllowedClasses(settings.allowedPackages(),
					AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of());
			AttributeCodec codec = (conversions != null) ? new AttributeCodec(conversions)
					: AttributeCodec.javaSerialization(context.getClassLoader(), allowed);
			return new ClusterSessionRepository(table, codec, ids.getIfUnique(UuidSessionIdGenerator::getInstance),
					sessionScoped(context.getBeanFactory()), ConfiguredTimeout.of(context),
					settings.maxSizeIn(Runtime.getRuntime().maxMemory()));
		}

		private static Set<String> sessionScoped(ConfigurableListableBeanFactory beans) {
			return Stream.of(beans.getBeanDefinitionNames())
				.filter((name) -> WebApplicationContext.SCOPE_SESSION.equals(beans.getBeanDefinition(name).getScope()))
				.collect(Collectors.toUnmodifiableSet());
		}

		@Bean
		@Lazy(false)
		Subscription omniPaxosSessionEvents(Replicated<SessionTable> table, ApplicationEventPublisher publisher) {
			return new SessionEvents(publisher, System.currentTimeMillis()).follow(table);
		}

		@Bean
		FilterRegistrationBean<RequestFilter> omniPaxosSessionFilter(SessionProperties properties) {
			FilterRegistrationBean<RequestFilter> filter = new FilterRegistrationBean<>(new RequestFilter());
			filter.setOrder(Math.max(properties.getServlet().getFilterOrder(), Integer.MIN_VALUE + 1) - 1);
			return filter;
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

		/** With their snapshots, sessions take about ten times their size. */
		DataSize maxSizeIn(long heap) {
			return (this.maxSize != null) ? this.maxSize
					: DataSize.ofBytes(Math.min(DataSize.ofMegabytes(32).toBytes(), heap / 32));
		}

	}

}
