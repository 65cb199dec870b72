package io.omnipaxos.autoconfigure.event;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.Effects;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that follows states and logs for the
 * beans with {@link Projection @Projection}, and for methods with {@link Effect @Effect}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { OmniPaxosAutoConfiguration.class, OmniPaxosLockAutoConfiguration.class })
@ConditionalOnBean(OmniPaxosNode.class)
@EnableConfigurationProperties(OmniPaxosProjectionProperties.class)
public final class OmniPaxosProjectionAutoConfiguration {

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	Projections omniPaxosProjections(ConfigurableListableBeanFactory beans) {
		return new Projections(beans);
	}

	@Bean
	NodeTables omniPaxosTables(OmniPaxosProjectionProperties properties, ObjectProvider<ProgressWatch> watch) {
		NodeTables tables = new NodeTables(properties.compareInterval());
		watch.ifAvailable((found) -> found.health().includeDerived(tables::reason));
		return tables;
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	Effects omniPaxosEffects(ConfigurableListableBeanFactory beans, ObjectProvider<ClusterLocks> locks) {
		return new Effects(beans, locks);
	}

	@Bean
	@ConditionalOnBean({ ClusterFormation.class, StorageFactory.class })
	EmptyStartGuard omniPaxosEmptyStartGuard(OmniPaxosProjectionProperties properties, OmniPaxosNode node,
			ProgressWatch watch, ClusterMode mode, ClusterFormation formation, StorageFactory storage,
			Surroundings surroundings) {
		return new EmptyStartGuard(node, watch.health(),
				Origins.of(mode, formation, storage, surroundings, properties.acceptEmptyStart()));
	}

}
