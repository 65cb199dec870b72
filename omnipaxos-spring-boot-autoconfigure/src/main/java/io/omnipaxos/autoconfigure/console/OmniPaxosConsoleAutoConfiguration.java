package io.omnipaxos.autoconfigure.console;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpointAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosHealthContributorAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.OmniPaxosConsoleProperties;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.internal.Ticks;
import io.omnipaxos.node.OmniPaxosNode;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the data of the console. The
 * page itself is served together with the endpoints: see
 * {@link ConsoleManagementConfiguration}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		after = { OmniPaxosEndpointAutoConfiguration.class, OmniPaxosHealthContributorAutoConfiguration.class })
@ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBooleanProperty("omnipaxos.console.enabled")
@EnableConfigurationProperties(OmniPaxosConsoleProperties.class)
public final class OmniPaxosConsoleAutoConfiguration {

	@Bean
	LeaderChanges omniPaxosLeaderChanges() {
		return new LeaderChanges();
	}

	@Bean
	@ConditionalOnBean(OmniPaxosEndpoint.class)
	NodeObserver omniPaxosNodeObserver(OmniPaxosNode node, Ticks ticks, LeaderChanges changes, ProgressWatch watch) {
		return new NodeObserver(node, ticks.scheduler(), changes, watch.health());
	}

	/** It also answers the consoles of other nodes. */
	@Bean
	@Lazy(false)
	@ConditionalOnBean(OmniPaxosEndpoint.class)
	ClusterReports omniPaxosClusterReports(OmniPaxosNode node, NodeObserver observer) {
		return new ClusterReports(node, observer);
	}

	@Bean
	@ConditionalOnBean(OmniPaxosEndpoint.class)
	Listeners omniPaxosConsoleListeners(OmniPaxosNode node, Ticks ticks, ListableBeanFactory beans) {
		return new Listeners(node, ticks.scheduler(), beans);
	}

	@Bean
	@ConditionalOnBean(OmniPaxosEndpoint.class)
	Inventory omniPaxosConsoleInventory(OmniPaxosNode node, Listeners listeners, ConfigurableListableBeanFactory beans,
			OmniPaxosConsoleProperties console) {
		return new Inventory(node, listeners, beans, console.showEntries());
	}

}
