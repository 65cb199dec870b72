package io.omnipaxos.cache;

import java.time.Duration;
import java.util.Objects;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link CacheManager} on
 * Caffeine. Once an eviction has returned, no instance serves a value that it began to
 * load before.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = CacheAutoConfiguration.class)
public final class OmniPaxosCacheAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosCacheAutoConfiguration.class);

	@Bean
	StateType<EvictionTable> omniPaxosCachesStateType() {
		return EvictionTable.type();
	}

	@Bean
	@Lazy(false)
	@ConditionalOnBooleanProperty(name = "omnipaxos.cache.enabled", matchIfMissing = true)
	SmartInitializingSingleton omniPaxosLocalCacheWarning(ListableBeanFactory beans) {
		return () -> beans.getBeansOfType(CacheManager.class).forEach((name, manager) -> {
			if ((manager instanceof CaffeineCacheManager && !(manager instanceof ClusterCacheManager))
					|| manager instanceof ConcurrentMapCacheManager || manager instanceof SimpleCacheManager) {
				logger.warn("Evictions of the cache manager '{}' do not reach other instances. Remove that bean, and"
						+ " 'spring.cache.type'. To configure caches, use 'spring.cache.caffeine.spec' or a"
						+ " CacheManagerCustomizer<CaffeineCacheManager>", name);
			}
		});
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(CacheAspectSupport.class)
	@ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
	@ConditionalOnBooleanProperty(name = "omnipaxos.cache.enabled", matchIfMissing = true)
	@ConditionalOnProperty(name = "spring.cache.type", havingValue = "caffeine", matchIfMissing = true)
	@EnableConfigurationProperties(CacheProperties.class)
	static class Caches {

		@Bean
		Evictions omniPaxosEvictions(Replicated<EvictionTable> table) {
			return new Evictions(table);
		}

		/**
		 * Declares no dependency on the evictions: Spring would start them before each
		 * bean that uses the caches, and so before the node.
		 */
		@Bean
		CaffeineCacheManager cacheManager(ObjectProvider<Evictions> provider, CacheProperties properties,
				ObjectProvider<Caffeine<Object, Object>> builder, ObjectProvider<CaffeineSpec> spec,
				ObjectProvider<CacheLoader<Object, Object>> loader,
				ObjectProvider<CacheManagerCustomizer<?>> customizers) {
			Caffeine<Object, Object> caffeine = caffeine(properties.getCaffeine().getSpec(), spec, builder);
			// Only its description shows this. Nothing else refers to a value with a
			// stamp.
			if (caffeine.toString().contains("valueStrength=weak")) {
				throw ClusterCacheManager.unsupported("weak values");
			}
			Evictions evictions = provider.getObject();
			ClusterCacheManager manager = new ClusterCacheManager(evictions);
			manager.setCaffeine(caffeine);
			loader.ifAvailable(manager::setCacheLoader);
			// Refuses unsupported settings now, instead of at the first call.
			manager.getCache("");
			manager.removeCache("");
			if (!properties.getCacheNames().isEmpty()) {
				manager.setCacheNames(properties.getCacheNames());
			}
			evictions.every(Duration.ofMinutes(1), manager::removeEvicted);
			return new CacheManagerCustomizers(customizers.orderedStream().toList()).customize(manager);
		}

		/** Has the same precedence as in Spring Boot. */
		private static Caffeine<Object, Object> caffeine(@Nullable String property, ObjectProvider<CaffeineSpec> spec,
				ObjectProvider<Caffeine<Object, Object>> builder) {
			CaffeineSpec chosen = StringUtils.hasText(property) ? CaffeineSpec.parse(property) : spec.getIfAvailable();
			return (chosen != null) ? Caffeine.from(chosen) : builder.getIfAvailable(Caffeine::newBuilder);
		}

		/** Not a post-processor: the interceptor is created before those. */
		@Bean
		@Lazy(false)
		InitializingBean omniPaxosCacheViews(ObjectProvider<CacheAspectSupport> aspects, CacheManager manager) {
			return () -> aspects.forEach((aspect) -> aspect.setCacheResolver(new CallViews(
					Objects.requireNonNullElseGet(aspect.getCacheResolver(), () -> new SimpleCacheResolver(manager)))));
		}

	}

}
