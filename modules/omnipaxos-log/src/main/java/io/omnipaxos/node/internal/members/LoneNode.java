package io.omnipaxos.node.internal.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Continues all logs with this node alone, after the majority of the voters is lost
 * permanently. Only logs in memory are known to be lost with their processes.
 *
 * @param self this node
 * @param storageId identity of its storage
 * @param automatic whether the cluster chooses its voters
 * @param context what is known of the cluster
 */
record LoneNode(NodeId self, String storageId, boolean automatic, ChangeContext context) {

	/** Returns a future that completes once each log has decided something again. */
	CompletableFuture<ClusterConfig> start() {
		String objection = objection();
		if (objection != null) {
			return CompletableFuture.failedFuture(new IllegalStateException(objection));
		}
		// A change to the next one may be in a log without being decided.
		int last = statuses().map(ReplicaStatus::configuration)
			.mapToInt(ClusterConfig::configurationId)
			.max()
			.orElse(0);
		ClusterConfig alone = new ClusterConfig(last + 2, List.of(this.self), null);
		Map<NodeId, String> addresses = this.context.addresses();
		addresses.keySet().retainAll(alone.nodes());
		Membership next = new Membership(alone, Map.of(this.self, this.storageId), addresses, true);
		List<Replica> replicas = new ArrayList<>(this.context.replicas());
		List<Replica> missing = replicas.stream().filter(this::mayBeMissing).toList();
		missing.forEach((replica) -> this.context.known().presume(replica.view().log()));
		replicas.removeAll(missing);
		for (Replica replica : replicas) {
			if (hasMajority(replica.view().status())) {
				Proposal.make(replica, next, Payload.EMPTY);
			}
			else {
				replica.command((core) -> core.continueAlone(next));
			}
		}
		return CompletableFuture.allOf(
				replicas.stream().map((replica) -> replica.reads().readBarrier()).toArray(CompletableFuture<?>[]::new))
			.thenApply((decided) -> alone);
	}

	/**
	 * The lost nodes may have had entries that this one has not learnt of. An operator
	 * has to accept an empty start separately.
	 */
	private boolean mayBeMissing(Replica replica) {
		return this.automatic && LogReport.isUntouched(replica);
	}

	private Stream<ReplicaStatus> statuses() {
		return this.context.replicas().stream().map((replica) -> replica.view().status());
	}

	/** Returns what speaks against it, or {@code null} if nothing does. */
	@Nullable String objection() {
		if (this.context.replicas().isEmpty()) {
			return "This node has no log";
		}
		if (!this.storageId.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)) {
			return "The logs of this cluster are not in memory, so the other nodes may return with theirs. If these are"
					+ " lost, stop this node, and run the command 'alone' of the storage tool";
		}
		List<NodeId> voters = statuses().flatMap((log) -> log.configuration().nodes().stream()).distinct().toList();
		List<NodeId> lasting = this.context.storages(voters)
			.entrySet()
			.stream()
			.filter((voter) -> !voter.getValue().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX))
			.map(Map.Entry::getKey)
			.toList();
		if (!lasting.isEmpty()) {
			return "The logs of %s are not in memory, so it may return with them"
				.formatted(this.context.names(lasting));
		}
		if (statuses().anyMatch(LoneNode::hasMajority) && statuses().noneMatch(this::isStranded)) {
			return "The cluster has a majority, and needs no other one";
		}
		if (mayBeMissing(this.context.first())) {
			return "This node has no entries. Let a node continue that has some. If there is none, restart all"
					+ " instances, which starts an empty cluster";
		}
		List<NodeId> ahead = nodesAhead();
		return ahead.isEmpty() ? null
				: "%s has more entries than this node, or has continued without it. Let that one continue"
					.formatted(this.context.names(ahead).get(0));
	}

	/** Returns the connected nodes that are further in a log without a majority. */
	List<NodeId> nodesAhead() {
		Stream<NodeId> voters = statuses().filter((log) -> !hasMajority(log)).flatMap(LoneNode::peersAhead);
		// The peers of a log are only its voters, and those may be outdated.
		Stream<NodeId> others = this.context.survey()
			.answers()
			.entrySet()
			.stream()
			.filter((one) -> this.automatic && this.context.isConnected(one.getKey()) && isAhead(one.getValue()))
			.map(Map.Entry::getKey);
		return Stream.concat(voters, others).distinct().toList();
	}

	/** Two nodes that each lack something must not both wait for the other. */
	private boolean isAhead(Answer other) {
		List<Integer> orders = this.context.replicas()
			.stream()
			.map(Replica::view)
			.filter((log) -> !hasMajority(log.status()))
			.map((log) -> compare(other.report().logs().get(log.log()), log.status()))
			.toList();
		return !other.stops() && orders.contains(1) && !orders.contains(-1);
	}

	/** Returns 1 if the log of another node is further, and -1 if it lacks something. */
	private static int compare(@Nullable LogReport other, ReplicaStatus own) {
		if (other == null || !other.runs()) {
			return (own.indexes().decided() > 0) ? -1 : 0;
		}
		boolean continued = other.votes() && !other.untouched()
				&& other.configurationId() > own.configuration().configurationId();
		if (continued || other.decided() > own.indexes().accepted()) {
			return 1;
		}
		return (other.decided() < own.indexes().decided()) ? -1 : 0;
	}

	private static boolean hasMajority(ReplicaStatus log) {
		return log.connectivity().leader() || log.connectivity().prepareQuorum();
	}

	/**
	 * A log that only some nodes have may lose its majority while the others keep theirs.
	 */
	private boolean isStranded(ReplicaStatus log) {
		ClusterConfig voters = log.configuration();
		long connected = voters.nodes()
			.stream()
			.filter((node) -> node.equals(this.self) || this.context.isConnected(node))
			.count();
		return log.indexes().decided() > 0 && !hasMajority(log) && connected < voters.prepareQuorum()
				&& !voters.isSameAs(this.context.present());
	}

	private static Stream<NodeId> peersAhead(ReplicaStatus log) {
		return log.peers()
			.stream()
			.filter(PeerStatus::connected)
			.filter((peer) -> peer.decidedIndex() > log.indexes().accepted())
			.map(PeerStatus::pid);
	}

}
