package io.omnipaxos.cache;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import jakarta.servlet.Filter;
import org.aopalliance.intercept.MethodInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for caches that keep their values in
 * each instance. Once an eviction has returned, no instance serves a value that it began
 * to load before. That holds for the application's own {@link CacheManager} on Caffeine,
 * maps or Ehcache. If it has none, there is one on Caffeine.
 * <p>
 * A cache class of the application that wraps such a cache hides whether a value was
 * loaded or changed. Behind it, annotations keep values only with {@code sync = true},
 * and the first other put logs a warning.
 * <p>
 * Outside of a transaction, {@code beforeInvocation} and {@code Cache.evict} evict one
 * cache at a time, so name the cache of a repository before that of its service. The
 * {@code put} of an incomplete future does not wait for the other instances. On an event
 * loop of Reactor, neither does {@code putIfAbsent} or a {@code put} after a miss.
 * {@code removeIf} and {@code replaceAll} on the native map clear the whole cache at the
 * other instances. Values from a {@code @PostConstruct} method may be dropped. The
 * actuator only knows the caches that annotations or {@code spring.cache.cache-names}
 * name, and those that its instance has used.
 * <p>
 * The log has digests of the values that were put. Anyone who can read its storage can
 * guess a short value, such as a PIN.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = CacheAutoConfiguration.class,
		afterName = "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration")
public final class OmniPaxosCacheAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosCacheAutoConfiguration.class);

	@Bean
	StateType<EvictionTable> omniPaxosCachesStateType() {
		return EvictionTable.type();
	}

	@Bean
	@Lazy(false)
	@ConditionalOnBooleanProperty(name = "omnipaxos.cache.enabled", matchIfMissing = true)
	SmartInitializingSingleton omniPaxosLocalCacheWarning(ObjectProvider<CacheAspectSupport> aspects) {
		return () -> {
			if (aspects.stream().findAny().isEmpty()) {
				logger.warn("The cache starter does nothing, because caching is not enabled. Add @EnableCaching to a"
						+ " configuration class");
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(CacheAspectSupport.class)
	@ConditionalOnBooleanProperty(name = "omnipaxos.cache.enabled", matchIfMissing = true)
	@EnableConfigurationProperties(CacheProperties.class)
	static class Caches {

		@Bean
		Freshness omniPaxosCacheFreshness() {
			return new Freshness();
		}

		/**
		 * An event loop must not wait for a lease, whose messages it may have to read.
		 */
		@Bean
		Evictions omniPaxosEvictions(Replicated<EvictionTable> table, OmniPaxosNode node, Freshness freshness,
				ApplicationContext context) {
			Binder binder = Binder.get(context.getEnvironment());
			return new Evictions(table, node.exchange(), freshness,
					binder.bind("omnipaxos.cache.wait-for-others", Boolean.class).orElseGet(() -> true),
					binder.bind("omnipaxos.cache.keep-lease", Boolean.class)
						.orElseGet(() -> context instanceof ReactiveWebApplicationContext));
		}

		/**
		 * Declares no dependency on the evictions: Spring would start them before each
		 * bean that uses the caches, and so before the node.
		 */
		@Bean
		ClusterCaches omniPaxosCaches(Freshness freshness, ObjectProvider<Evictions> evictions) {
			return new ClusterCaches(freshness, evictions::getObject);
		}

		@Bean
		static BeanPostProcessor omniPaxosCacheManagers(ObjectProvider<ClusterCaches> caches) {
			return new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					return (bean instanceof CacheManager manager) ? caches.getObject().share(manager) : bean;
				}

			};
		}

		@Bean
		@ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
		@ConditionalOnProperty(name = "spring.cache.type", havingValue = "caffeine", matchIfMissing = true)
		@Conditional(NoLocalJCacheCondition.class)
		CaffeineCacheManager cacheManager(ClusterCaches caches, CacheProperties properties,
				ObjectProvider<Caffeine<Object, Object>> builder, ObjectProvider<CaffeineSpec> spec,
				ObjectProvider<CacheLoader<Object, Object>> loader,
				ObjectProvider<CacheManagerCustomizer<?>> customizers, ApplicationContext context) {
			ClusterCacheManager manager = new ClusterCacheManager(caches);
			manager.setCaffeine(CaffeineSettings.of(properties, spec, builder, context));
			loader.ifAvailable(manager::setCacheLoader);
			manager.checkSettings();
			if (!properties.getCacheNames().isEmpty()) {
				manager.setCacheNames(properties.getCacheNames());
			}
			return new CacheManagerCustomizers(customizers.orderedStream().toList()).customize(manager);
		}

		@Bean
		@Lazy(false)
		CacheSetup omniPaxosCacheViews(ConfigurableListableBeanFactory beans, ClusterCaches caches) {
			return new CacheSetup(beans, caches);
		}

		/** Spring Boot would give a listener bean only to the manager that it creates. */
		@Bean
		static BeanPostProcessor omniPaxosCacheTransactionManagers(ObjectProvider<Freshness> freshness) {
			return new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					if (bean instanceof PlatformTransactionManager
							&& bean instanceof ConfigurableTransactionManager manager) {
						new EarlierReads(freshness.getObject()).listenTo(manager);
					}
					return bean;
				}

			};
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		@ConditionalOnBean(BeanFactoryCacheOperationSourceAdvisor.class)
		static Advisor omniPaxosCallEvictionsAdvisor(ObjectProvider<BeanFactoryCacheOperationSourceAdvisor> advisors,
				ObjectProvider<CacheAspectSupport> aspects) {
			return CallEvictions.advisor(new AnnotationCacheOperationSource(false),
					() -> advisors.stream().mapToInt(Ordered::getOrder).min().orElse(Ordered.LOWEST_PRECEDENCE),
					() -> aspects.stream().findFirst().orElseThrow().getErrorHandler());
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		@ConditionalOnBean(BeanFactoryTransactionAttributeSourceAdvisor.class)
		static Advisor omniPaxosTransactionalCallAdvisor(
				@Qualifier("transactionAttributeSource") TransactionAttributeSource source) {
			BeanFactoryTransactionAttributeSourceAdvisor advisor = new BeanFactoryTransactionAttributeSourceAdvisor();
			advisor.setTransactionAttributeSource(source);
			advisor.setAdvice((MethodInterceptor) TransactionalCall::invoke);
			// The application's aspects run after the wait, as they may announce the
			// change.
			advisor.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
			return advisor;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnBean(CacheAspectSupport.class)
	@ConditionalOnBooleanProperty(name = "omnipaxos.cache.enabled", matchIfMissing = true)
	static class Requests {

		@Bean
		FilterRegistrationBean<Filter> omniPaxosCacheFilter(Freshness freshness) {
			FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(
					new EarlierReads.RequestFilter(freshness));
			filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
			return filter;
		}

	}

}
