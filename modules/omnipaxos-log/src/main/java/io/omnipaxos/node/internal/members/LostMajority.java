package io.omnipaxos.node.internal.members;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether the majority of the voters is lost, and this node is the one to
 * {@linkplain LoneNode continue alone}. Only logs in memory are known to be lost with
 * their processes.
 */
record LostMajority(ChangeContext context) {

	/**
	 * The lost nodes may have had entries that this one has not learnt of. An operator
	 * has to accept an empty start separately.
	 */
	boolean mayBeMissing(Replica replica) {
		return this.context.automatic() && LogReport.isUntouched(replica);
	}

	/** Returns what speaks against continuing alone, or {@code null} if nothing does. */
	@Nullable String objection() {
		if (this.context.replicas().isEmpty()) {
			return "This node has no log";
		}
		if (hasStopped()) {
			return "The logs of this node have stopped. Its health says why";
		}
		if (!this.context.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)) {
			return "The logs of this cluster are not in memory, so the other nodes may return with theirs. If these are"
					+ " lost, stop all nodes, and run the command 'recover' of the storage tool";
		}
		List<NodeId> lasting = this.context.storages(this.context.voters())
			.entrySet()
			.stream()
			.filter((voter) -> !voter.getValue().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX))
			.map(Map.Entry::getKey)
			.toList();
		if (!lasting.isEmpty()) {
			return "The logs of %s are not in memory, so it may return with them"
				.formatted(this.context.names(lasting));
		}
		List<Replica> logs = this.context.replicas();
		if (logs.stream().anyMatch(this::hasMajority) && logs.stream().noneMatch(this::isStranded)) {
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

	/** Once a log has diverged, the next tick stops the others. */
	private boolean hasStopped() {
		List<ReplicaView> logs = this.context.replicas().stream().map(Replica::view).toList();
		return logs.stream().allMatch(ReplicaView::isStopped)
				|| logs.stream().anyMatch((log) -> log.failure() instanceof LogDivergedException);
	}

	/**
	 * Returns the connected nodes that are ahead in a log without a majority, and behind
	 * in none: two nodes that each lack something must not both wait for the other.
	 */
	List<NodeId> nodesAhead() {
		Map<NodeId, Set<Progress>> others = new TreeMap<>();
		for (Replica replica : this.context.replicas()) {
			if (!hasMajority(replica)) {
				progressOfOthers(replica.view())
					.forEach((node, progress) -> others.computeIfAbsent(node, (first) -> EnumSet.noneOf(Progress.class))
						.add(progress));
			}
		}
		others.values().removeIf((logs) -> !logs.contains(Progress.AHEAD) || logs.contains(Progress.BEHIND));
		return List.copyOf(others.keySet());
	}

	/**
	 * A log only knows the nodes of its configuration, which may be outdated. Where nodes
	 * come and go, all of them report.
	 */
	private Map<NodeId, Progress> progressOfOthers(ReplicaView log) {
		ReplicaStatus own = log.status();
		Map<NodeId, Progress> others = new HashMap<>();
		if (this.context.automatic()) {
			this.context.survey().answers().forEach((node, answer) -> {
				if (this.context.isConnected(node) && !answer.stops()) {
					others.put(node, Progress.of(answer.report().logs().get(log.log()), own));
				}
			});
		}
		BiConsumer<NodeId, Long> heard = (node, decided) -> others.merge(node, Progress.of(decided, own),
				Progress::furthest);
		own.learners()
			.stream()
			.filter((learner) -> this.context.isConnected(learner.pid()))
			.forEach((learner) -> heard.accept(learner.pid(), learner.decidedIndex()));
		own.peers()
			.stream()
			.filter(PeerStatus::connected)
			.forEach((peer) -> heard.accept(peer.pid(), peer.decidedIndex()));
		return others;
	}

	/**
	 * One heartbeat round shows no loss: a log also finds no majority right after its
	 * voters have changed. Where all nodes report, their reports count, too.
	 */
	boolean hasMajority(Replica replica) {
		ReplicaStatus log = replica.view().status();
		if (log.connectivity().leader() || log.connectivity().prepareQuorum()) {
			return true;
		}
		ClusterConfig voters = log.configuration();
		return this.context.automatic() && !LogReport.isUntouched(replica)
				&& voters.nodes()
					.stream()
					.filter((voter) -> mayVote(voter, replica.view().log(), voters))
					.count() >= voters.prepareQuorum();
	}

	/**
	 * A connected voter counts unless it has said otherwise, or failed to answer.
	 */
	private boolean mayVote(NodeId voter, String log, ClusterConfig voters) {
		if (!isThere(voter)) {
			return false;
		}
		if (this.context.survey().lacksNewsOf(voter)) {
			return true;
		}
		Answer answer = this.context.survey().answers().get(voter);
		LogReport report = (answer != null) ? answer.report().logs().get(log) : null;
		if (report == null || !report.runs() || report.waits()) {
			return false;
		}
		// In an earlier configuration, it has not learnt of its vote yet.
		return report.configurationId() < voters.configurationId()
				|| (report.configurationId() == voters.configurationId() && !report.learner());
	}

	private boolean isThere(NodeId node) {
		return node.equals(this.context.self()) || this.context.isConnected(node);
	}

	/**
	 * Logs with different voters don't lose their majorities together: a release may have
	 * dropped one, which then only some nodes have.
	 */
	private boolean isStranded(Replica replica) {
		ReplicaStatus log = replica.view().status();
		ClusterConfig voters = log.configuration();
		long connected = voters.nodes().stream().filter(this::isThere).count();
		return !LogReport.isUntouched(replica) && connected < voters.prepareQuorum()
				&& this.context.replicas()
					.stream()
					.filter((any) -> any.view().status().configuration().isSameAs(voters))
					.noneMatch(this::hasMajority);
	}

	/**
	 * How far the log of another node is, compared with this node's. Accepted entries
	 * don't count: a leader that was cut off has many, which others may have replaced.
	 */
	private enum Progress {

		BEHIND, LEVEL, AHEAD;

		static Progress of(long decided, ReplicaStatus own) {
			long lead = decided - own.indexes().decided();
			return (lead > 0) ? AHEAD : (lead < 0) ? BEHIND : LEVEL;
		}

		/** A node that votes in a later configuration has continued without this one. */
		static Progress of(@Nullable LogReport other, ReplicaStatus own) {
			if (other == null || !other.runs()) {
				return of(0, own);
			}
			boolean continued = other.votes() && !other.untouched()
					&& other.configurationId() > own.configuration().configurationId();
			return continued ? AHEAD : of(other.decided(), own);
		}

		/** One of two sources may be late. */
		Progress furthest(Progress other) {
			return (compareTo(other) >= 0) ? this : other;
		}

	}

}
