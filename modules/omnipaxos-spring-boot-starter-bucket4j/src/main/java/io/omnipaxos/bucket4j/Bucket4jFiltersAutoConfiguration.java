package io.omnipaxos.bucket4j;

import com.giffing.bucket4j.spring.boot.starter.config.cache.AbstractCacheResolverTemplate;
import com.giffing.bucket4j.spring.boot.starter.config.cache.AsyncCacheResolver;
import com.giffing.bucket4j.spring.boot.starter.config.cache.CacheResolver;
import com.giffing.bucket4j.spring.boot.starter.config.cache.ProxyManagerWrapper;
import com.giffing.bucket4j.spring.boot.starter.config.cache.SyncCacheResolver;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.AbstractProxyManager;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/**
 * Gives the shared buckets to the filters and annotations of
 * {@code bucket4j-spring-boot-starter}, unless it has found another store.
 */
@AutoConfiguration(after = OmniPaxosBucket4jAutoConfiguration.class,
		afterName = Bucket4jFiltersAutoConfiguration.CONFIG + "cache.Bucket4jCacheConfiguration",
		beforeName = { Bucket4jFiltersAutoConfiguration.CONFIG + "aspect.Bucket4jAopConfig",
				Bucket4jFiltersAutoConfiguration.CONFIG + "filter.servlet.Bucket4JAutoConfigurationServletFilter",
				Bucket4jFiltersAutoConfiguration.CONFIG
						+ "filter.reactive.webflux.Bucket4JAutoConfigurationWebfluxFilter",
				Bucket4jFiltersAutoConfiguration.CONFIG
						+ "filter.reactive.gateway.Bucket4JAutoConfigurationSpringCloudGatewayFilter" })
@ConditionalOnClass(CacheResolver.class)
@ConditionalOnBean(name = "omniPaxosProxyManager")
final class Bucket4jFiltersAutoConfiguration {

	static final String CONFIG = "com.giffing.bucket4j.spring.boot.starter.config.";

	private static final Logger logger = LoggerFactory.getLogger(Bucket4jFiltersAutoConfiguration.class);

	@Bean
	SmartInitializingSingleton omniPaxosOtherBucketsWarning(ObjectProvider<CacheResolver> resolvers) {
		return () -> resolvers.stream()
			.filter((resolver) -> !(resolver instanceof Resolver))
			.forEach(
					(other) -> logger.warn("bucket4j-spring-boot-starter keeps its buckets with {}, not with OmniPaxos."
							+ " If that store is local, each instance grants the whole limit. To share the buckets, set"
							+ " 'bucket4j.cache-to-use=omnipaxos'", other.getClass().getSimpleName()));
	}

	@Bean
	@ConditionalOnMissingBean(CacheResolver.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	AsyncCacheResolver omniPaxosAsyncCacheResolver(ProxyManager<String> buckets) {
		return new NonBlocking((ClusterProxyManager) buckets);
	}

	/** That starter does not start with both kinds of resolver. */
	@Bean
	@ConditionalOnMissingBean(CacheResolver.class)
	SyncCacheResolver omniPaxosSyncCacheResolver(ProxyManager<String> buckets) {
		return new Blocking((ClusterProxyManager) buckets);
	}

	private abstract static class Resolver extends AbstractCacheResolverTemplate<String> {

		private final ClusterProxyManager buckets;

		Resolver(ClusterProxyManager buckets) {
			this.buckets = buckets;
		}

		/**
		 * A bucket keeps its first limit, and outlives a deployment. So a changed limit
		 * gets new buckets, unless the application asks to inherit the tokens.
		 */
		@Override
		public ProxyManagerWrapper resolve(String cacheName) {
			ProxyManagerWrapper shared = super.resolve(cacheName);
			return (key, tokens, estimate, limit, listener, version, inheritance) -> {
				String bucket = (inheritance == TokensInheritanceStrategy.RESET) ? limit + key : key;
				return shared.tryConsumeAndReturnRemaining(bucket, tokens, estimate, limit, listener, version,
						inheritance);
			};
		}

		@Override
		public String castStringToCacheKey(String key) {
			return key;
		}

		@Override
		public boolean isAsync() {
			return this instanceof AsyncCacheResolver;
		}

		@Override
		public AbstractProxyManager<String> getProxyManager(String cacheName) {
			return this.buckets.named(cacheName);
		}

	}

	private static final class Blocking extends Resolver implements SyncCacheResolver {

		Blocking(ClusterProxyManager buckets) {
			super(buckets);
		}

	}

	private static final class NonBlocking extends Resolver implements AsyncCacheResolver {

		NonBlocking(ClusterProxyManager buckets) {
			super(buckets);
		}

	}

}
