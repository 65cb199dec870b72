package io.omnipaxos.autoconfigure.actuate;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.SelfRepair;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the
 * {@link OmniPaxosHealthIndicator}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
@ConditionalOnBean(OmniPaxosNode.class)
@ConditionalOnEnabledHealthIndicator("omnipaxos")
public final class OmniPaxosHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "omniPaxosHealthIndicator", "omniPaxosHealthContributor" })
	OmniPaxosHealthIndicator omniPaxosHealthContributor(OmniPaxosNode node, ProgressWatch watch,
			ObjectProvider<StorageFactory> storage, ObjectProvider<SelfRepair> repair) {
		return new OmniPaxosHealthIndicator(node, watch.health(), storage.getIfUnique(), repair.getIfAvailable());
	}

}
