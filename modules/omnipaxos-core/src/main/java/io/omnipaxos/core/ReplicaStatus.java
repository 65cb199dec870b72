package io.omnipaxos.core;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A consistent snapshot of a replica's status.
 *
 * @param pid this node
 * @param configurationId configuration that this node is in
 * @param role role of this node
 * @param leader known leader, which may be this node, or {@code null}
 * @param promise highest ballot that this node has promised
 * @param acceptedRound ballot of the leader whose log this node has adopted
 * @param begun whether the configuration has begun, as far as this node knows. Until
 * then, it waits for a node that knows how the previous configuration ended
 * @param indexes indexes of the log
 * @param connectivity quorums that this node is connected to
 * @param pending number of this node's own proposals that are not decided yet
 * @param pendingBytes their size
 * @param full whether the storage is full, so that this node admits no entries as the
 * leader
 * @param stopSign stop-sign at the end of its log, decided or not, or {@code null}
 * @param missingFrom index of an entry that this node needs and every node that it asked
 * has compacted, or -1
 * @param peers status of each other node
 * @param replaced whether this node has another storage than the one that its
 * configuration names, and so does not vote
 * @param configuration present nodes of the log
 * @param learner whether this node does not vote, because it is not one of these nodes or
 * has lost its storage
 * @param learners learners that are connected to this node
 */
public record ReplicaStatus(NodeId pid, int configurationId, Role role, @Nullable NodeId leader, Ballot promise,
		Ballot acceptedRound, boolean begun, LogIndexes indexes, Connectivity connectivity, int pending,
		long pendingBytes, boolean full, Entry.@Nullable StopSign stopSign, long missingFrom, List<PeerStatus> peers,
		boolean replaced, ClusterConfig configuration, boolean learner, List<LearnerStatus> learners) {

	public ReplicaStatus {
		peers = List.copyOf(peers);
		learners = List.copyOf(learners);
	}

	/** Creates the status of a node that votes and has no learners connected. */
	public ReplicaStatus(NodeId pid, int configurationId, Role role, @Nullable NodeId leader, Ballot promise,
			Ballot acceptedRound, boolean begun, LogIndexes indexes, Connectivity connectivity, int pending,
			long pendingBytes, boolean full, Entry.@Nullable StopSign stopSign, long missingFrom,
			List<PeerStatus> peers, boolean replaced) {
		this(pid, configurationId, role, leader, promise, acceptedRound, begun, indexes, connectivity, pending,
				pendingBytes, full, stopSign, missingFrom, peers, replaced, configuration(configurationId, pid, peers),
				false, List.of());
	}

	private static ClusterConfig configuration(int id, NodeId pid, List<PeerStatus> peers) {
		return new ClusterConfig(id, Stream.concat(Stream.of(pid), peers.stream().map(PeerStatus::pid)).toList(), null);
	}

	/**
	 * Creates the status of a node whose storage is the one that its configuration names.
	 */
	public ReplicaStatus(NodeId pid, int configurationId, Role role, @Nullable NodeId leader, Ballot promise,
			Ballot acceptedRound, boolean begun, LogIndexes indexes, Connectivity connectivity, int pending,
			long pendingBytes, boolean full, Entry.@Nullable StopSign stopSign, long missingFrom,
			List<PeerStatus> peers) {
		this(pid, configurationId, role, leader, promise, acceptedRound, begun, indexes, connectivity, pending,
				pendingBytes, full, stopSign, missingFrom, peers, false);
	}

	/** Returns whether the configuration has ended: its stop-sign is decided. */
	public boolean isStopped() {
		return next() != null;
	}

	/**
	 * Returns the next configuration, in which the log continues once its nodes are
	 * started with it, or {@code null} if this configuration has not ended.
	 */
	public @Nullable ClusterConfig next() {
		boolean decided = this.indexes.decided() == this.indexes.accepted();
		return (decided && this.stopSign != null && !this.stopSign.goesOn()) ? this.stopSign.next() : null;
	}

	/**
	 * Returns this status as that of a replica that has stopped: without a leader or
	 * connections.
	 */
	public ReplicaStatus lost() {
		return new ReplicaStatus(this.pid, this.configurationId, Role.SYNCING, null, this.promise, this.acceptedRound,
				this.begun, this.indexes, new Connectivity(false, false, false), 0, 0, false, this.stopSign,
				this.missingFrom, this.peers.stream().map(PeerStatus::lost).toList(), this.replaced, this.configuration,
				this.learner, List.of());
	}

	/**
	 * Which quorums a node was connected to in its last complete heartbeat round.
	 *
	 * @param prepareQuorum whether enough nodes answered for this one to become the
	 * leader
	 * @param writeQuorum whether enough nodes answered for this one to decide entries as
	 * the leader
	 * @param leader whether the leader answered, directly or through a peer, and reported
	 * itself healthy. For the leader itself this equals {@code writeQuorum}, or
	 * {@code prepareQuorum} while it is still preparing
	 */
	public record Connectivity(boolean prepareQuorum, boolean writeQuorum, boolean leader) {
	}

	/**
	 * Progress of a learner that is connected to this node.
	 *
	 * @param pid learner
	 * @param decidedIndex length of the decided log on its disk
	 * @param storageId identity of its storage, empty if it has none
	 */
	public record LearnerStatus(NodeId pid, long decidedIndex, String storageId) {
	}

	/**
	 * What a node knows about another node.
	 *
	 * @param pid the other node
	 * @param connected whether it answered in the last complete heartbeat round
	 * @param decidedIndex decided index that it last reported
	 * @param acceptedIndex index that it has confirmed to this node as its leader, or -1
	 * @param ticksSinceHeard ticks since its last message, or -1 if there was none
	 * @param holdsAnotherLog whether its storage holds another log, so that the two nodes
	 * ignore each other's entries
	 */
	public record PeerStatus(NodeId pid, boolean connected, long decidedIndex, long acceptedIndex, long ticksSinceHeard,
			boolean holdsAnotherLog) {

		/** Returns the status of this node as not connected. */
		private PeerStatus lost() {
			return new PeerStatus(this.pid, false, this.decidedIndex, this.acceptedIndex, this.ticksSinceHeard,
					this.holdsAnotherLog);
		}

	}

}
