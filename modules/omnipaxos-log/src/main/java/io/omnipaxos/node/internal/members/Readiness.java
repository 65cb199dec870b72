package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * Finds obstacles for a change of the members. Callers must not notice the change, so the
 * new members need the logs beforehand, and enough nodes must be running.
 *
 * @param view what this node knows now
 */
record Readiness(ClusterView view) {

	/**
	 * Finds an obstacle for a configuration.
	 * @param present current configuration of the logs
	 * @param next next configuration
	 * @param added nodes that have to be connected for it
	 * @return obstacle, or {@code null} if there is none
	 */
	@Nullable Obstacle obstacle(ClusterConfig present, ClusterConfig next, Collection<NodeId> added) {
		return ofLogs(logs(present), present, next, added);
	}

	/** Finds an obstacle for a configuration in some of the logs. */
	@Nullable Obstacle ofLogs(Set<String> logs, ClusterConfig present, ClusterConfig next, Collection<NodeId> added) {
		Obstacle obstacle = ofTransports(present);
		for (String log : logs) {
			obstacle = (obstacle != null) ? obstacle : ofLog(log, present);
			obstacle = (obstacle != null) ? obstacle : ofVotes(log, present);
			for (NodeId node : added) {
				obstacle = (obstacle != null) ? obstacle : ofNode(node, this.view.answers().get(node), log, present);
			}
		}
		return (obstacle != null) ? obstacle : ofQuorum(next, logs);
	}

	/**
	 * Looks for a log that has not switched to the new members yet. Until it has, it
	 * needs the members that leave, and a node that has lost its storage may not know
	 * about it.
	 * @param reached configuration of the log that leads the others
	 * @return obstacle, or {@code null} if all logs have decided something there
	 */
	@Nullable Obstacle ofFollowing(ClusterConfig reached) {
		for (String log : logs(reached)) {
			LogView own = this.view.log(log).orElse(null);
			if (own == null) {
				return missing(log);
			}
			if (!own.hasReached(reached) || !own.settled()) {
				return Obstacle.passing("log %s had decided nothing in %s".formatted(log, reached));
			}
		}
		return null;
	}

	/**
	 * Returns a log of which no next member knows that it has begun, or {@code null} if
	 * there is none. They would begin it again, and those that leave could still write to
	 * it.
	 */
	@Nullable LogView unknownLog(ClusterConfig next, ClusterConfig present) {
		Set<String> begun = logs(present);
		begun.removeIf((log) -> log.equals(this.view.first().name()) || this.view.hasBegun(next.nodes(), log));
		return begun.stream().findFirst().flatMap(this.view::log).orElse(null);
	}

	private static Obstacle missing(String log) {
		return Obstacle.lasting("this node does not have log %s, but others do".formatted(log));
	}

	/**
	 * Returns every log that any of the nodes has, even if it was added there recently. A
	 * log that waits for its start is left out: a majority has to confirm this, because a
	 * node that has lost its storage lacks logs that others have.
	 */
	private Set<String> logs(ClusterConfig present) {
		boolean confirmed = this.view.answersOf(present.nodes()).count() >= present.prepareQuorum();
		return this.view.answers()
			.values()
			.stream()
			.flatMap((answer) -> answer.logs((log) -> !confirmed || !log.waits()))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private @Nullable Obstacle ofTransports(ClusterConfig present) {
		List<NodeId> fixed = this.view.saying((answer) -> !answer.report().canChange());
		if (!fixed.isEmpty()) {
			return Obstacle
				.lasting("the transport of %s can't change its peers while it is running".formatted(fixed.get(0)));
		}
		for (NodeId member : present.nodes()) {
			if (!this.view.answers().containsKey(member) && !member.equals(this.view.self())
					&& this.view.hears(member)) {
				return Obstacle.passing("%s is connected, but does not answer".formatted(member));
			}
		}
		return null;
	}

	private @Nullable Obstacle ofLog(String log, ClusterConfig present) {
		LogView own = this.view.log(log).orElse(null);
		if (own == null) {
			return missing(log);
		}
		ReplicaStatus status = own.status();
		if (status.isStopped()) {
			return Obstacle.lasting(
					"log %s has ended, and continues when its nodes are started in %s".formatted(log, status.next()));
		}
		if (own.stopped() != null) {
			return Obstacle.lasting(own.stopped());
		}
		if (status.configuration().configurationId() != present.configurationId()) {
			return Obstacle.passing("log %s is still in %s".formatted(log, status.configuration()));
		}
		if (!status.begun()) {
			return Obstacle.passing("log %s has not started".formatted(log));
		}
		// This node may have chosen another log as the one that leads the changes.
		if (own.report().untouched() && this.view.answers().values().stream().anyMatch((answer) -> answer.holds(log))) {
			return Obstacle.passing("this node does not have log %s yet".formatted(log));
		}
		return status.connectivity().leader() ? null
				: Obstacle.passing("log %s has no leader with a majority".formatted(log));
	}

	/**
	 * A log has to decide its end in its current configuration. If a release adds the
	 * log, members without that release would open it in the next configuration and could
	 * not vote.
	 */
	private @Nullable Obstacle ofVotes(String log, ClusterConfig present) {
		Predicate<Answer> votes = (answer) -> answer.reports(log, (report) -> report.runs() && report.votes());
		List<NodeId> voters = present.nodes().stream().filter((node) -> this.view.says(node, votes)).toList();
		return (voters.size() >= present.writeQuorum()) ? null
				: Obstacle.passing("only %s have a vote in log %s, but %s of %s are required".formatted(voters, log,
						present.writeQuorum(), present));
	}

	private @Nullable Obstacle ofNode(NodeId node, @Nullable Answer answer, String log, ClusterConfig present) {
		if (answer == null) {
			PeerConnection connection = this.view.connections().get(node);
			if (connection == null) {
				return Obstacle.passing(("%s has not answered, and this node knows no address of it. Start it,"
						+ " and add it with the address of its web server, as in '%s=https://host:port'")
					.formatted(node, node.value()));
			}
			String cause = connection.connected() ? "" : " (%s)".formatted(connection.detail());
			return Obstacle.passing("%s has not answered%s. It has to be running, and needs the addresses of the others"
				.formatted(node, cause));
		}
		if (answer.stops()) {
			return Obstacle.lasting("%s is stopping".formatted(node));
		}
		LogReport has = answer.report().logs().get(log);
		if (has == null) {
			return Obstacle.lasting("%s has no log %s".formatted(node, log));
		}
		if (!has.runs()) {
			return Obstacle.lasting("log %s has failed on %s, or that node has another log".formatted(log, node));
		}
		if (has.missingFrom() >= 0) {
			return Obstacle.lasting("%s lacks the entries of log %s from index %s on, which all others have trimmed"
				.formatted(node, log, has.missingFrom()));
		}
		if (answer.lacks(log) > 0) {
			String missing = "%s has %s of the %s entries of log %s".formatted(node, has.decided(),
					has.decided() + answer.lacks(log), log);
			return Obstacle.passing(missing);
		}
		// The node is still switching to this configuration, and does not know yet
		// whether it votes there.
		return (has.configurationId() >= present.configurationId()) ? null
				: Obstacle.passing("log %s has not continued in %s on %s".formatted(log, present, node));
	}

	/**
	 * The next configuration has to decide without waiting for a node that lags behind,
	 * or that has not been upgraded and lacks a log: the log would start empty there.
	 */
	private @Nullable Obstacle ofQuorum(ClusterConfig next, Set<String> logs) {
		List<NodeId> having = this.view.saying((answer) -> logs.stream().allMatch(answer::has));
		List<Long> ready = next.nodes().stream().filter(having::contains).map(NodeId::value).toList();
		return (ready.size() >= next.prepareQuorum()) ? null
				: Obstacle
					.passing(("only the nodes %2$s of %1$s are running and have the logs %3$s, but %4$s are required")
						.formatted(next, ready, logs, next.prepareQuorum()));
	}

	/**
	 * What keeps members from changing.
	 *
	 * @param reason description
	 * @param lasting whether an operator has to remove it
	 */
	record Obstacle(String reason, boolean lasting) {

		/** Nodes report the logs that they have. */
		Obstacle {
			reason = ForeignText.of(reason);
		}

		static Obstacle lasting(String reason) {
			return new Obstacle(reason, true);
		}

		static Obstacle passing(String reason) {
			return new Obstacle(reason, false);
		}

	}

}
