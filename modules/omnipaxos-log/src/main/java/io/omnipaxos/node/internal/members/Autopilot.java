package io.omnipaxos.node.internal.members;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.Readiness.Obstacle;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a cluster whose nodes come and go keeps enough voters. Each leader of a log
 * asks all nodes, and makes the same {@link VoterChoice}. The leader of the first log
 * that all present and next voters have then changes the members, and {@link LaterLogs}
 * the other logs. A pure function.
 *
 * @param view what this node knows now
 * @param rules how many voters there are, and when one is replaced
 */
record Autopilot(ClusterView view, VoterRules rules) {

	/**
	 * Returns what this node does next.
	 * @param before view of the previous step, or {@code null} if this is the first
	 * @param changing whether this node is changing the members already
	 */
	Step next(@Nullable ClusterView before, boolean changing) {
		if (!this.view.leads()) {
			return Idle.CONTENT;
		}
		if (before == null || !before.leads()) {
			return new Ask(List.of());
		}
		// Once a voter stops, the majority may depend on each other node. The answer and
		// the connection of a node outlast the failure of its machine by some seconds.
		List<NodeId> stopping = this.view.saying(Answer::stops);
		if (stopping.stream().anyMatch((one) -> this.view.voters().contains(one) && !before.says(one, Answer::stops))) {
			return new Ask(stopping);
		}
		return (changing || this.view.awaits(this.view.others())) ? Idle.WAITING : choose(this.view.present());
	}

	private Step choose(ClusterConfig present) {
		Candidates all = new Candidates(this.view, this.rules.replaceAfter());
		Set<NodeId> voters = VoterChoice.next(all.voters(), all.others(), this.rules.voters()).orElse(null);
		if (voters != null) {
			return change(present, new ClusterConfig(present.next().configurationId(), List.copyOf(voters),
					(voters.size() == present.nodes().size()) ? present.flexibleQuorum() : null));
		}
		boolean differs = this.view.logs().stream().anyMatch((log) -> hasOtherVoters(log, present));
		return differs ? change(present, present.next()) : Idle.CONTENT;
	}

	/**
	 * Returns whether a log needs another configuration although the voters are right:
	 * its leader had no answer from one of them, or two leaders have chosen differently.
	 */
	private boolean hasOtherVoters(LogView log, ClusterConfig present) {
		Set<NodeId> right = Set.copyOf(this.view.votersOf(log));
		return log.configuration().configurationId() == present.configurationId() && log.hasLeader()
				&& !log.configuration().isSameAs(present) && !right.isEmpty()
				&& !right.equals(Set.copyOf(log.voters()));
	}

	private Step change(ClusterConfig present, ClusterConfig next) {
		List<String> shared = this.view.shared(next.nodes());
		if (shared.isEmpty()) {
			return new Blocked(next, "they have no log in common");
		}
		if (this.view.log(shared.get(0)).orElseThrow().status().role() != Role.LEADING) {
			return Idle.CONTENT;
		}
		List<NodeId> added = next.nodes().stream().filter((node) -> !present.nodes().contains(node)).toList();
		Obstacle obstacle = new Readiness(this.view).ofLogs(new TreeSet<>(shared), present, next, added);
		if (obstacle != null) {
			return new Blocked(next, obstacle.reason());
		}
		if (!this.view.areLogsKnownTo(next.nodes())) {
			return new Blocked(next, "these have not stored which logs exist");
		}
		List<String> uncopied = uncopied(next);
		if (!uncopied.isEmpty()) {
			return new Blocked(next, "no successor has copied the logs " + uncopied);
		}
		ClusterConfig step = next;
		for (String log : unknownTo(next.nodes())) {
			LogView own = this.view.log(log).filter((one) -> one.status().connectivity().prepareQuorum()).orElse(null);
			if (this.view.holds(present.nodes(), log) || (own != null && !own.configuration().isSameAs(present))) {
				return new Blocked(next, "none of these has log " + log);
			}
			// A change that keeps the voters gives each running log an entry.
			step = (own != null) ? present.next() : step;
		}
		return new Propose(shared.get(0), present, step);
	}

	/**
	 * Returns the logs that would end with voters in memory that stop, although these
	 * wait for a successor. That one has to copy them first, and can only do so from a
	 * voter.
	 */
	private List<String> uncopied(ClusterConfig next) {
		List<NodeId> inMemory = this.view.voters().stream().filter((one) -> !this.view.disks().contains(one)).toList();
		Stream<String> offered = this.view.answersOf(inMemory)
			.flatMap((one) -> one.stored().stream().filter(one.presence().offered()::contains));
		return offered.filter((log) -> !this.view.holds(next.nodes(), log)).distinct().toList();
	}

	/**
	 * Returns the logs that have begun on a present voter, and on none of the next voters
	 * that have them. These would take such a log for a new one, and begin it again.
	 */
	private Set<String> unknownTo(List<NodeId> next) {
		return this.view.answersOf(this.view.voters())
			.flatMap((voter) -> voter.logs((log) -> log.runs() && !log.untouched()))
			.filter((log) -> this.view.answersOf(next).anyMatch((answer) -> answer.knows(log)))
			.filter((log) -> !this.view.hasBegun(next, log))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	sealed interface Step {

	}

	/** This node has nothing to change, or waits for answers or for another change. */
	enum Idle implements Step {

		CONTENT, WAITING

	}

	/** The answers are outdated, except for those of some nodes. */
	record Ask(List<NodeId> except) implements Step {
	}

	/** A log that this node leads is to decide the next configuration. */
	record Propose(String log, ClusterConfig present, ClusterConfig next) implements Step {
	}

	/** A change is this node's to propose, but not possible yet. */
	record Blocked(ClusterConfig next, String reason) implements Step {
	}

}
