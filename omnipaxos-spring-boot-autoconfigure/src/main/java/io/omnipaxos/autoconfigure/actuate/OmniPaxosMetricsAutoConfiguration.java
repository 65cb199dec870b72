package io.omnipaxos.autoconfigure.actuate;

import io.micrometer.core.instrument.MeterRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the meters of a node.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ OmniPaxosNode.class, MeterRegistry.class })
public final class OmniPaxosMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	OmniPaxosMetrics omniPaxosMetrics(OmniPaxosNode node, ObjectProvider<Replicated<?>> states, ProgressWatch watch) {
		return new OmniPaxosMetrics(node, states::stream, watch.health());
	}

	@Bean
	TableMetrics omniPaxosTableMetrics(ObjectProvider<NodeTables> tables) {
		return new TableMetrics(tables);
	}

}
