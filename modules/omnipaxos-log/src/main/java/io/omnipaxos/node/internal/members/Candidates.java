package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.Candidate.State;
import io.omnipaxos.node.internal.members.Survey.Answer;

/** Makes {@linkplain Candidate candidates} of the answers that a leader has. */
final class Candidates {

	/**
	 * A voter in memory that stops can't wait long for one that is away: its platform
	 * kills it after some seconds.
	 */
	private static final Duration LONGEST_WAIT_AT_STOP = Duration.ofSeconds(5);

	private final NodeId self;

	private final ChangeContext context;

	private final ClusterConfig present;

	private final LogHolders holders;

	private final Map<NodeId, Answer> answers;

	private final Set<NodeId> disks;

	private final Set<String> logsInUse;

	private final Duration replaceAfter;

	Candidates(NodeId self, ChangeContext context, ClusterConfig present, LogHolders holders, Duration replaceAfter) {
		this.self = self;
		this.context = context;
		this.present = present;
		this.holders = holders;
		this.answers = holders.answers();
		Set<NodeId> all = new TreeSet<>(present.nodes());
		all.addAll(this.answers.keySet());
		this.disks = context.withDisks(all);
		this.logsInUse = holders.inUse();
		boolean urgent = present.nodes().stream().anyMatch((voter) -> {
			Answer answer = this.answers.get(voter);
			return answer != null && answer.stops() && !this.disks.contains(voter);
		});
		this.replaceAfter = urgent ? Collections.min(List.of(replaceAfter, LONGEST_WAIT_AT_STOP)) : replaceAfter;
	}

	List<Candidate> voters() {
		return of(this.present.nodes());
	}

	/** Leaves out nodes that have no vote because an operator wants it so. */
	List<Candidate> others() {
		return of(this.answers.entrySet()
			.stream()
			.filter((one) -> one.getValue().isCandidate() && !this.present.nodes().contains(one.getKey()))
			.map(Map.Entry::getKey)
			.toList());
	}

	private List<Candidate> of(Collection<NodeId> nodes) {
		return nodes.stream().sorted().map((node) -> {
			Answer answer = this.answers.get(node);
			int logs = (int) this.logsInUse.stream().filter((log) -> this.holders.knows(node, log)).count();
			return new Candidate(node, state(node), this.disks.contains(node), logs, stranded(node),
					(answer != null) ? answer.machine() : null);
		}).toList();
	}

	private Set<String> stranded(NodeId node) {
		Answer answer = this.answers.get(node);
		if (answer == null) {
			return Set.of();
		}
		Set<String> logs = answer.stored();
		this.holders.shared(this.present, this.answers.keySet())
			.forEach((replica) -> logs.remove(replica.view().log()));
		return logs;
	}

	private State state(NodeId node) {
		Answer answer = this.answers.get(node);
		if (answer != null && answer.stops()) {
			return State.STOPPING;
		}
		if (isAway(node)) {
			return State.AWAY;
		}
		if (answer == null || !(node.equals(this.self) || this.context.isConnected(node)) || !hasLogs(node, answer)) {
			return State.BEHIND;
		}
		return answer.starts() ? State.STARTING : State.READY;
	}

	private boolean hasLogs(NodeId node, Answer answer) {
		List<Replica> shared = this.holders.shared(this.present, List.of(node));
		return !shared.isEmpty() && shared.stream().allMatch((replica) -> answer.has(replica.view().log()));
	}

	private boolean isAway(NodeId node) {
		long missing = this.present.nodes()
			.stream()
			.map(this.answers::get)
			.filter((answer) -> answer != null && answer.misses(node, this.replaceAfter))
			.count();
		return 2 * missing > this.present.nodes().size() || isSucceeded(node);
	}

	/**
	 * Returns whether another process has the address of a voter whose logs were in
	 * memory: they were lost with the process.
	 */
	private boolean isSucceeded(NodeId node) {
		if (node.equals(this.self) || !this.present.nodes().contains(node) || this.disks.contains(node)
				|| this.context.survey().hears(node)) {
			return false;
		}
		Map<NodeId, String> addresses = this.context.addresses();
		String address = addresses.getOrDefault(node, "");
		return !address.isEmpty() && this.answers.keySet()
			.stream()
			.anyMatch((other) -> !other.equals(node) && address.equals(addresses.get(other)));
	}

}
