package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster only with all of its first nodes. A node that holds no log can't
 * tell whether the cluster is new, or whether its log is on the nodes that are missing: a
 * majority of empty nodes would replace that log by an empty one.
 * <p>
 * Where one log of the node was used before, the cluster is not new, and a majority
 * starts the others. This also holds if a node fails after only some logs have started:
 * all nodes were there then.
 * <p>
 * Nodes that found a cluster automatically have made sure of that before, and have
 * numbers that no node had before them: there, a majority is enough. Thread-safe.
 */
final class ClusterStart {

	private static final Logger logger = LoggerFactory.getLogger(ClusterStart.class);

	/** Nodes that are started together are not ready at the same moment. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final ChangeContext context;

	private volatile boolean isNew;

	private final long sinceNanos = System.nanoTime();

	/** Time at which no log had started yet. For the thread of the ticks. */
	private long untouchedNanos = this.sinceNanos;

	private final Repetitions repetitions = new Repetitions();

	/** Has the logs wait if the cluster may be new. Called before their first tick. */
	ClusterStart(ChangeContext context) {
		this.context = context;
		this.isNew = !context.automatic() && isUntouched();
		if (this.isNew) {
			context.replicas().forEach((replica) -> replica.command((core) -> core.beginWithAll(true)));
		}
	}

	/**
	 * Returns the nodes that a log waits for. None once any log of this node has a
	 * leader: then the cluster is not new, and the others may not have this log yet.
	 */
	List<NodeId> awaited(Replica replica) {
		ReplicaStatus status = replica.view().status();
		boolean waits = this.isNew && status.begun() && !status.learner() && !status.connectivity().leader()
				&& isUntouched();
		return waits ? status.peers().stream().filter((peer) -> !peer.connected()).map(PeerStatus::pid).toList()
				: List.of();
	}

	private boolean isUntouched() {
		return this.context.replicas().stream().allMatch(NodeReport.LogReport::isUntouched);
	}

	/** Checks the nodes and starts the logs. Called by one thread at a time. */
	void tick() {
		if (!this.isNew) {
			return;
		}
		long now = System.nanoTime();
		if (isUntouched()) {
			this.untouchedNanos = now;
			if (now - this.sinceNanos >= PATIENCE.toNanos()) {
				warn();
			}
		}
		else if (now - this.untouchedNanos >= PATIENCE.toNanos()) {
			this.isNew = false;
			this.context.replicas().forEach((replica) -> replica.command((core) -> core.beginWithAll(false)));
			this.context.replicas().forEach((replica) -> replica.abstention().watchBeginning(false));
		}
	}

	/** Logs once a minute which nodes the cluster waits for. */
	private void warn() {
		TreeSet<NodeId> missing = new TreeSet<>();
		this.context.replicas().forEach((replica) -> missing.addAll(awaited(replica)));
		for (NodeId node : missing) {
			if (this.repetitions.isDue(node, "missing")) {
				logger.warn("No reachable node has a log, and a new cluster only starts with all of its nodes: {} {}",
						node, advice(node));
			}
		}
	}

	private String advice(NodeId node) {
		PeerConnection connection = this.context.transport().connections().get(node);
		if (connection != null && connection.connected()) {
			return "is connected, but has not replied in time. If that lasts, check its output and the election timeout";
		}
		return ("is missing (%s). Start it. If it has no data of this cluster and can't be started, remove it from the"
				+ " nodes in the settings of all others, and add it later")
			.formatted((connection != null) ? ForeignText.of(connection.detail()) : "not connected");
	}

}
