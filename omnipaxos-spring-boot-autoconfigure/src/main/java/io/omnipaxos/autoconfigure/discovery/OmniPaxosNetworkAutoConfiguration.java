package io.omnipaxos.autoconfigure.discovery;

import java.security.SecureRandom;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnClusterMode;
import io.omnipaxos.autoconfigure.internal.HttpTransport;
import io.omnipaxos.autoconfigure.internal.MemoryStorages;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.Ticks;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.http.Discovery;
import io.omnipaxos.node.OmniPaxosNode;
import jakarta.servlet.http.HttpServlet;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.NoneNestedConditions;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a node without a number that
 * finds the others over the network. It keeps its logs in memory, or on a disk with its
 * node ID.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = { OmniPaxosDiscoveryAutoConfiguration.class, OmniPaxosAutoConfiguration.class },
		beforeName = { "io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration",
				"io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration",
				"io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration",
				"io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration" })
@ConditionalOnClass(HttpServlet.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClusterMode(ClusterMode.NETWORK)
@EnableConfigurationProperties(OmniPaxosProperties.class)
@Import(SpringCloudConfiguration.class)
public final class OmniPaxosNetworkAutoConfiguration {

	/** As JavaScript reads it exactly. */
	private static final long NUMBERS = 1L << 52;

	@Bean
	ClusterFormation omniPaxosFormation(OmniPaxosProperties properties, ObjectProvider<HttpTransport> transport,
			Discovery discovery, Environment environment, ListableBeanFactory beans) {
		checkSettings(environment);
		String name = ApplicationName.of(properties.cluster().name(), environment, beans).cluster();
		NodeId drawn = new NodeId(1 + new SecureRandom().nextLong(NUMBERS));
		NodeId self = new InstanceDisk(environment).nodeId(properties.storage().type(), name, drawn);
		return new NetworkFormation(name, self, transport::getObject, discovery, properties.cluster(),
				properties.shutdown().voteTimeout());
	}

	/** A node whose number was forgotten must not begin another, empty cluster. */
	static void checkSettings(Environment environment) {
		if (environment.containsProperty("omnipaxos.cluster.nodes")
				|| environment.containsProperty("omnipaxos.cluster.nodes[0]")) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.discovery",
					environment.getProperty("omnipaxos.cluster.discovery"),
					"must not be set together with 'omnipaxos.cluster.nodes', unless 'omnipaxos.server.pid' is the"
							+ " number of this node. Remove one of them");
		}
	}

	/** A database does not tell which of its nodes an instance is. */
	@Bean
	@Conditional(WithoutDiskCondition.class)
	MemoryStorageFactory omniPaxosNetworkStorage(OmniPaxosProperties properties) {
		OmniPaxosProperties.Storage.Type type = properties.storage().type();
		if (type != null && type != OmniPaxosProperties.Storage.Type.MEMORY) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.storage.type", type,
					"must be 'file', 'rocksdb' or 'memory' for instances that find each other on a network, and has to"
							+ " be set at build time in an application that is processed ahead of time. To keep the"
							+ " logs in the application's database, set 'omnipaxos.cluster.discovery' to 'database'");
		}
		return MemoryStorages.create(properties.storage().memory().maxBytes());
	}

	@Bean
	@ConditionalOnMissingBean
	Discovery omniPaxosDiscovery(OmniPaxosProperties properties, Environment environment) {
		return NamedInstances.of(String.valueOf(properties.cluster().discovery()),
				StreamPlace.withKnownPort(environment), properties.cluster().foundersOrVoters());
	}

	@Bean
	@Lazy(false)
	FounderWatch omniPaxosFounderWatch(OmniPaxosNode node, Ticks ticks, ApplicationContext application) {
		return new FounderWatch(node, ticks.scheduler(), application);
	}

	@Bean
	@Lazy(false)
	VoteAfterStart omniPaxosVoteAfterStart(OmniPaxosNode node, ApplicationContext application) {
		return new VoteAfterStart(node, application, VoteAfterStart.LONGEST_RUNNERS);
	}

	/** Matches unless the auto-configuration of a directory provides the storage. */
	static class WithoutDiskCondition extends NoneNestedConditions {

		WithoutDiskCondition() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnProperty(name = "omnipaxos.storage.type", havingValue = "file")
		static class OnFiles {

		}

		@ConditionalOnProperty(name = "omnipaxos.storage.type", havingValue = "rocksdb")
		static class OnRocksDb {

		}

	}

}
