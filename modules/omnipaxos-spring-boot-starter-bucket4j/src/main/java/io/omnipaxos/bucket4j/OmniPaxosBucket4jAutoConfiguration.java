package io.omnipaxos.bucket4j;

import java.time.Duration;

import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link ProxyManager} and an
 * {@link AsyncProxyManager} with keys of type {@code String}. All instances together
 * grant no more than a bucket's limit, if their clocks agree. A bean of type
 * {@link ClientSideConfig} replaces the default timeout and expiry.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class OmniPaxosBucket4jAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosBucket4jAutoConfiguration.class);

	@Bean
	StateType<BucketTable> omniPaxosBucketsStateType() {
		return BucketTable.type();
	}

	@Bean
	@ConditionalOnBooleanProperty(name = "omnipaxos.bucket4j.enabled", matchIfMissing = true)
	SmartInitializingSingleton omniPaxosOwnProxyManagerWarning(BeanFactory beans) {
		return () -> {
			if (!beans.containsBean("omniPaxosProxyManager")) {
				logger.warn("The bucket4j starter does nothing, because the application has its own ProxyManager."
						+ " Remove that bean, or the starter");
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean({ ProxyManager.class, AsyncProxyManager.class })
	@ConditionalOnBooleanProperty(name = "omnipaxos.bucket4j.enabled", matchIfMissing = true)
	@EnableConfigurationProperties(Settings.class)
	static class ProxyManagers {

		/** Longer than clocks differ. */
		private static final Duration KEPT_WHEN_FULL = Duration.ofSeconds(10);

		@Bean
		@Lazy(false)
		ProxyManager<String> omniPaxosProxyManager(Replicated<BucketTable> table, Settings settings,
				ObjectProvider<ClientSideConfig> own) {
			ClientSideConfig config = own.getIfAvailable(ClientSideConfig::getDefault);
			if (config.getExpirationAfterWriteStrategy().isEmpty()) {
				config = config.withExpirationAfterWriteStrategy(
						ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(KEPT_WHEN_FULL));
			}
			return new ClusterProxyManager(table, settings.maxBucketsIn(Runtime.getRuntime().maxMemory()), config);
		}

		@Bean
		AsyncProxyManager<String> omniPaxosAsyncProxyManager(ProxyManager<String> buckets) {
			return buckets.asAsync();
		}

	}

	@ConfigurationProperties("omnipaxos.bucket4j")
	record Settings(@Nullable Integer maxBuckets) {

		Settings {
			if (maxBuckets != null && maxBuckets < 1) {
				throw new InvalidConfigurationPropertyValueException("omnipaxos.bucket4j.max-buckets", maxBuckets,
						"must be at least 1");
			}
		}

		/** Snapshots hold each bucket several times. */
		int maxBucketsIn(long heap) {
			return (this.maxBuckets != null) ? this.maxBuckets : (int) Math.min(100_000, heap / 10_000);
		}

	}

}
