package io.omnipaxos.autoconfigure.actuate;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@link OmniPaxosEndpoint}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnAvailableEndpoint(OmniPaxosEndpoint.class)
@ConditionalOnBean(OmniPaxosNode.class)
public final class OmniPaxosEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	OmniPaxosEndpoint omniPaxosEndpoint(OmniPaxosNode node, OmniPaxosProperties properties,
			ObjectProvider<Replicated<?>> states, ProgressWatch watch, ObjectProvider<EmptyStartGuard> guard,
			ObjectProvider<NodeTables> tables, ObjectProvider<SelfRepair> repair, Environment environment) {
		return new OmniPaxosEndpoint(
				new Operations(node, states::stream, guard.getIfAvailable(), Backups.asConfigured(node, environment),
						tables.getIfAvailable(NodeTables::new), repair.getIfAvailable()),
				properties.tickInterval(), watch.health());
	}

}
