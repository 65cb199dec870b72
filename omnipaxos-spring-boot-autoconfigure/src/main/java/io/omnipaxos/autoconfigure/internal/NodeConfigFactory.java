package io.omnipaxos.autoconfigure.internal;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Creates a node's configuration from the properties, or from the file that they name.
 */
public final class NodeConfigFactory {

	private static final Logger logger = LoggerFactory.getLogger(NodeConfigFactory.class);

	/** Properties that a configuration file replaces. */
	private static final List<String> SAID_BY_FILE = List.of("omnipaxos.server.pid", "omnipaxos.server.leader-priority",
			"omnipaxos.cluster.configuration-id", "omnipaxos.cluster.nodes", "omnipaxos.cluster.nodes[0]",
			"omnipaxos.cluster.flexible-quorum.read-quorum-size", "omnipaxos.cluster.flexible-quorum.write-quorum-size",
			"omnipaxos.election-timeout", "omnipaxos.resend-timeout", "omnipaxos.flush-timeout", "omnipaxos.batch-size",
			"omnipaxos.buffer-size");

	private final OmniPaxosProperties properties;

	private final Environment environment;

	private final Function<NodeId, ServerConfig> servers;

	public NodeConfigFactory(OmniPaxosProperties properties, Environment environment,
			Function<NodeId, ServerConfig> servers) {
		this.properties = properties;
		this.environment = environment;
		this.servers = servers;
	}

	public OmniPaxosConfig create(Surroundings surroundings) {
		Path file = this.properties.configFile();
		OmniPaxosConfig config = (file != null) ? fromFile(file) : fromProperties(surroundings);
		String discovery = this.properties.cluster().discovery();
		// A test gives its nodes IDs, whatever the application's files say.
		if (StringUtils.hasText(discovery) && !surroundings.isForTests()) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY, discovery,
					("must not be set together with a node ID in '%s'. If this node has run with both, its logs belong"
							+ " to that ID, so remove this property")
						.formatted((file != null) ? "omnipaxos.config-file" : "omnipaxos.server.pid"));
		}
		return config;
	}

	private OmniPaxosConfig fromFile(Path file) {
		for (String property : SAID_BY_FILE) {
			if (this.environment.containsProperty(property)) {
				throw new InvalidConfigurationPropertyValueException(property, this.environment.getProperty(property),
						"must not be set together with 'omnipaxos.config-file': set it in %s, or remove the file"
							.formatted(file));
			}
		}
		OmniPaxosConfig config = OmniPaxosConfig.fromToml(file, this.servers);
		ServerConfig server = config.server();
		checkTicks(file, "election_tick_timeout", server.electionTickTimeout());
		checkTicks(file, "resend_message_tick_timeout", server.resendMessageTickTimeout());
		checkTicks(file, "flush_batch_tick_timeout", server.flushBatchTickTimeout());
		return config;
	}

	private void checkTicks(Path file, String key, int ticks) {
		Duration tick = this.properties.tickInterval();
		if (tick.multipliedBy(ticks).compareTo(OmniPaxosProperties.LONGEST_TIME) > 0) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.config-file", file,
					"must name a file whose '%s', %s ticks of %s, does not exceed %sh".formatted(key, ticks, tick,
							OmniPaxosProperties.LONGEST_TIME.toHours()));
		}
	}

	private OmniPaxosConfig fromProperties(Surroundings surroundings) {
		Long pid = this.properties.server().pid();
		ClusterMode asked = ClusterMode.askedFor(this.environment, surroundings);
		if (pid == null && asked == ClusterMode.DATABASE) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY,
					this.properties.cluster().discovery(),
					"needs a single data source, or one with @Primary or @OmniPaxosDataSource. Add"
							+ " spring-boot-starter-jdbc and the driver of the database, and set 'spring.datasource.url'");
		}
		if (pid == null && asked == ClusterMode.NETWORK) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY,
					this.properties.cluster().discovery(),
					"needs the servlet container of the application, such as that of spring-boot-starter-webmvc. Only"
							+ " 'database' and 'directory' work without one");
		}
		if (pid == null) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.server.pid", null,
					"must be set to the pid of this server");
		}
		OmniPaxosProperties.Cluster cluster = this.properties.cluster();
		if (cluster.nodes().size() == 1 && surroundings == Surroundings.CONTAINER) {
			logger
				.warn("This node is a separate cluster, as 'omnipaxos.cluster.nodes' lists only {}. If there are several"
						+ " replicas, write 'omnipaxos.cluster.discovery=dns:NAME' instead of the numbers, with the name of"
						+ " their service, which has to be headless on Kubernetes. Or, in a StatefulSet, list all of them,"
						+ " such as 1,2,3, and set 'omnipaxos.server.pid=${HOSTNAME}'", cluster.nodes().get(0));
		}
		return new OmniPaxosConfig(cluster(cluster.configurationId(), cluster.nodes(), cluster.flexibleQuorum()),
				this.servers.apply(new NodeId(pid)));
	}

	/**
	 * Creates the configuration of a cluster.
	 * @throws InvalidConfigurationPropertyValueException if its parts contradict each
	 * other
	 */
	static ClusterConfig cluster(int configurationId, List<Long> pids,
			OmniPaxosProperties.Cluster.@Nullable FlexibleQuorum quorum) {
		List<NodeId> nodes = pids.stream().map(NodeId::new).toList();
		ClusterConfig byMajority = checked("omnipaxos.cluster", pids, "does not describe a cluster",
				() -> new ClusterConfig(configurationId, nodes, null));
		if (quorum == null) {
			return byMajority;
		}
		int read = quorum.readQuorumSize();
		int write = quorum.writeQuorumSize();
		return checked("omnipaxos.cluster.flexible-quorum",
				"read-quorum-size: %s, write-quorum-size: %s".formatted(read, write), "does not fit the nodes " + pids,
				() -> new ClusterConfig(configurationId, nodes, new FlexibleQuorum(read, write)));
	}

	private static ClusterConfig checked(String property, Object value, String fault, Supplier<ClusterConfig> cluster) {
		try {
			return cluster.get();
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, value,
					fault + ": " + StringUtils.uncapitalize(String.valueOf(ex.getMessage())));
		}
	}

}
