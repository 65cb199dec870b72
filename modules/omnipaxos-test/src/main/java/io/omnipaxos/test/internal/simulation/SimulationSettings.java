package io.omnipaxos.test.internal.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;

/**
 * Settings of a simulated cluster.
 *
 * @param cluster nodes and quorums
 * @param server settings of all nodes without their own; the pid is ignored
 * @param own settings of single nodes; the pids in them are ignored
 * @param readsAtOnce whether reads of the storages never block, as in memory
 * @param snapshots whether the log takes snapshots, with a separate
 * {@link WholeContentFolder} on each node
 * @param seed seed of all random decisions: the times of ticks and, unless there is
 * another {@link Chance}, the fates of messages and the duration of writes
 */
public record SimulationSettings(ClusterConfig cluster, ServerConfig server, Map<NodeId, ServerConfig> own,
		boolean readsAtOnce, boolean snapshots, long seed) {

	public SimulationSettings {
		own = Map.copyOf(own);
	}

	/** Returns settings for the nodes 1 to {@code nodes}, with majorities. */
	public static SimulationSettings ofNodes(int nodes, long seed) {
		return of(ClusterConfig.of(1, LongStream.rangeClosed(1, nodes).toArray()), seed);
	}

	/**
	 * Returns settings for a cluster: an election timeout of one tick, a resend timeout
	 * of two, batches flushed after ten, and snapshots.
	 */
	public static SimulationSettings of(ClusterConfig cluster, long seed) {
		ServerConfig server = ServerConfig.of(cluster.nodes().get(0))
			.withElectionTickTimeout(1)
			.withResendMessageTickTimeout(2)
			.withFlushBatchTickTimeout(10);
		return new SimulationSettings(cluster, server, Map.of(), false, true, seed);
	}

	/** Returns the settings of one node. */
	public ServerConfig server(NodeId pid) {
		ServerConfig s = this.own.getOrDefault(pid, this.server);
		return new ServerConfig(pid, s.electionTickTimeout(), s.resendMessageTickTimeout(), s.flushBatchTickTimeout(),
				s.bufferSize(), s.batchSize(), s.leaderPriority(), s.firstConfigurationId(), s.limits());
	}

	/** Returns these settings with changed settings for all servers. */
	public SimulationSettings withServer(UnaryOperator<ServerConfig> change) {
		Map<NodeId, ServerConfig> changed = new HashMap<>(this.own);
		changed.replaceAll((pid, server) -> change.apply(server));
		return new SimulationSettings(this.cluster, change.apply(this.server), changed, this.readsAtOnce,
				this.snapshots, this.seed);
	}

	/** Returns these settings with changed settings for one server. */
	public SimulationSettings withServer(NodeId pid, UnaryOperator<ServerConfig> change) {
		Map<NodeId, ServerConfig> changed = new HashMap<>(this.own);
		changed.put(pid, change.apply(server(pid)));
		return new SimulationSettings(this.cluster, this.server, changed, this.readsAtOnce, this.snapshots, this.seed);
	}

	/** Returns these settings with storages whose reads never block, or may block. */
	public SimulationSettings withReadsAtOnce(boolean atOnce) {
		return new SimulationSettings(this.cluster, this.server, this.own, atOnce, this.snapshots, this.seed);
	}

	/** Returns these settings for a log without snapshots. */
	public SimulationSettings withoutSnapshots() {
		return new SimulationSettings(this.cluster, this.server, this.own, this.readsAtOnce, false, this.seed);
	}

}
