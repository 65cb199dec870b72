package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.Candidate.State;
import io.omnipaxos.node.internal.members.Survey.Answer;

/** Makes {@linkplain Candidate candidates} of the answers that a leader has. */
record Candidates(ClusterView view, Duration replaceAfter) {

	/**
	 * A voter in memory that stops can't wait long for one that is away: its platform
	 * kills it after some seconds.
	 */
	private static final Duration LONGEST_WAIT_AT_STOP = Duration.ofSeconds(5);

	Candidates {
		if (view.voters().stream().anyMatch((one) -> view.says(one, Answer::stops) && !view.disks().contains(one))) {
			replaceAfter = Collections.min(List.of(replaceAfter, LONGEST_WAIT_AT_STOP));
		}
	}

	List<Candidate> voters() {
		return of(this.view.voters().stream());
	}

	/** Leaves out nodes that have no vote because an operator wants it so. */
	List<Candidate> others() {
		return of(this.view.saying(Answer::isCandidate).stream().filter((node) -> !this.view.voters().contains(node)));
	}

	private List<Candidate> of(Stream<NodeId> nodes) {
		Set<NodeId> all = this.view.answers().keySet();
		List<String> shared = this.view.shared(all);
		Set<String> inUse = this.view.answersOf(all)
			.flatMap((answer) -> answer.logs((log) -> log.votes() && !log.untouched()))
			.collect(Collectors.toSet());
		return nodes.sorted().map((node) -> {
			Answer answer = this.view.answers().get(node);
			boolean disk = this.view.disks().contains(node);
			if (answer == null) {
				return new Candidate(node, isAway(node) ? State.AWAY : State.BEHIND, disk, 0, Set.of(), null);
			}
			Set<String> stranded = answer.stored();
			shared.forEach(stranded::remove);
			int logs = (int) inUse.stream().filter(answer::knows).count();
			return new Candidate(node, state(node, answer), disk, logs, stranded, answer.standing().machine());
		}).toList();
	}

	private State state(NodeId node, Answer answer) {
		if (answer.stops()) {
			return State.STOPPING;
		}
		if (isAway(node)) {
			return State.AWAY;
		}
		List<String> shared = this.view.shared(List.of(node));
		if (!this.view.reaches(node) || shared.isEmpty() || !shared.stream().allMatch(answer::has)) {
			return State.BEHIND;
		}
		return answer.standing().starts() ? State.STARTING : State.READY;
	}

	private boolean isAway(NodeId node) {
		List<NodeId> voters = this.view.voters();
		long missing = this.view.answersOf(voters)
			.filter((one) -> one.presence().misses(node, this.replaceAfter))
			.count();
		return 2 * missing > voters.size() || (voters.contains(node) && isSucceeded(node));
	}

	/**
	 * Returns whether another process has the address of a voter whose logs were in
	 * memory: they were lost with the process.
	 */
	private boolean isSucceeded(NodeId voter) {
		String address = this.view.addresses().getOrDefault(voter, "");
		Stream<NodeId> others = this.view.answers().keySet().stream().filter((other) -> !other.equals(voter));
		return !address.isEmpty() && !this.view.disks().contains(voter) && !this.view.hears(voter)
				&& others.map(this.view.addresses()::get).anyMatch(address::equals);
	}

}
