package io.omnipaxos.autoconfigure.lock;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.LateLogs;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.internal.integration.ClusterLockRegistry;
import io.omnipaxos.spring.internal.integration.ClusterMetadataStore;
import io.omnipaxos.spring.internal.shedlock.ClusterLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterLocks}, ShedLock
 * and Spring Integration. Each bean is only created if another one requires it, and only
 * then does the node have a log for it.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class,
		afterName = "org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration")
@ConditionalOnNamedNode
public final class OmniPaxosLockAutoConfiguration {

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	ClusterLocks omniPaxosLocks(OmniPaxosNode node) {
		return ClusterLocks.on(LateLogs.add(node, ClusterLocks.log(), "ClusterLocks"));
	}

	/** If all beans are lazy, it is not known in time whether one will need locks. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty("spring.main.lazy-initialization")
	static class LazyApplication {

		@Bean
		@Lazy(false)
		User omniPaxosLocksOfLazyApplication(ClusterLocks locks) {
			return new User(locks);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ LockProvider.class, ClusterLockProvider.class })
	static class ShedLock {

		@Bean
		@Lazy
		@ConditionalOnMissingBean(LockProvider.class)
		ClusterLockProvider omniPaxosLockProvider(ClusterLocks locks) {
			return new ClusterLockProvider(locks);
		}

		/** With {@code @EnableSchedulerLock}, only the first job requests the bean. */
		@Bean
		@Lazy(false)
		@ConditionalOnBean(type = "net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor")
		User omniPaxosLocksOfShedLock(LockProvider locks) {
			return new User(locks);
		}

	}

	/** Requests locks before the node starts, for beans that would do so too late. */
	record User(Object locks) {
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LockRegistry.class)
	static class SpringIntegration {

		@Bean
		@Lazy
		@ConditionalOnMissingBean(LockRegistry.class)
		ClusterLockRegistry omniPaxosLockRegistry(ClusterLocks locks) {
			return new ClusterLockRegistry(locks);
		}

		/** Spring Integration requires this name. */
		@Bean
		@Lazy
		@ConditionalOnMissingBean(MetadataStore.class)
		ClusterMetadataStore metadataStore(OmniPaxosNode node) {
			return new ClusterMetadataStore(LateLogs.add(node, ClusterMetadataStore.log(), "MetadataStore"));
		}

	}

}
