package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The report of a node for a change of members.
 *
 * @param canChange whether its transport can talk to other nodes while it runs
 * @param storageId identity of its storage, empty if it has none
 * @param logs state of each of its logs, by name
 * @param presence additional information if the node may come and go and can get a vote
 * without an operator; {@code null} otherwise
 * @param standing what decides between nodes that can get a vote, or {@code null} if the
 * node can't
 */
record NodeReport(boolean canChange, String storageId, Map<String, LogReport> logs, @Nullable Presence presence,
		@Nullable Standing standing) {

	NodeReport {
		logs = Map.copyOf(logs);
	}

	/** Returns this report for a node whose logs may be others. */
	NodeReport comparedTo(NodeReport own) {
		Map<String, LogReport> compared = new HashMap<>();
		this.logs.forEach((name, log) -> compared.put(name, log.comparedTo(own.logs.get(name))));
		return new NodeReport(this.canChange, this.storageId, compared, this.presence, this.standing);
	}

	/**
	 * How suitable a node is as a voter.
	 *
	 * @param starts whether its application is still starting, and may fail to. Unless it
	 * votes or stops, it reports no {@link Presence} meanwhile
	 * @param machine name that it shares with the nodes that fail together with it, or
	 * {@code null}
	 * @param dropped logs in its storage that its release does not have
	 * @param known its counts of {@link KnownLogs}
	 */
	record Standing(boolean starts, @Nullable String machine, Set<String> dropped, Map<String, Integer> known) {

		static final Standing NONE = new Standing(false, null, Set.of(), Map.of());

		Standing {
			dropped = Set.copyOf(dropped);
			known = Map.copyOf(known);
		}

	}

	/**
	 * Which nodes are there, as one of them knows it.
	 *
	 * @param stops whether the node is stopping
	 * @param changes whether it is changing the members, which may give a vote to a node
	 * that has begun to stop since
	 * @param missed voters that it can't reach, by pid, and for how many milliseconds
	 * @param offered logs for whose successor the node is willing to wait while it stops
	 */
	record Presence(boolean stops, boolean changes, Map<Long, Long> missed, Set<String> offered) {

		static final Presence NONE = new Presence(false, false, Map.of(), Set.of());

		Presence {
			missed = Map.copyOf(missed);
		}

		boolean misses(NodeId node, Duration time) {
			return this.missed.getOrDefault(node.value(), 0L) >= time.toMillis();
		}

	}

	/**
	 * The state of a log on a node.
	 *
	 * @param configurationId configuration that it has reached, or zero while the node is
	 * no member, and would abstain if it became one
	 * @param begun whether that configuration has begun there: before that, the node does
	 * not know whether it votes
	 * @param learner whether the node has no vote there
	 * @param decided how much of the log the node has
	 * @param missingFrom index of an entry that it lacks and no node has any more, or -1
	 * @param runs whether its replica runs, and holds the same log as the others
	 * @param untouched whether it is empty, and has had no leader
	 * @param logId identity that distinguishes it from other logs of its name, or zero
	 */
	record LogReport(int configurationId, boolean begun, boolean learner, long decided, long missingFrom, boolean runs,
			boolean untouched, long logId) {

		static LogReport of(Replica replica) {
			ReplicaStatus status = replica.view().status();
			boolean strange = !status.peers().isEmpty()
					&& status.peers().stream().allMatch(PeerStatus::holdsAnotherLog);
			long decided = replica.view().indexes().decided();
			boolean begun = status.begun() && (decided == 0 || !status.acceptedRound().equals(Ballot.NONE));
			boolean joins = replica.abstention().isOpen() && !status.configuration().nodes().contains(status.pid());
			return new LogReport(joins ? 0 : status.configuration().configurationId(), begun,
					status.learner() || status.replaced(), decided, status.missingFrom(),
					!replica.view().isStopped() && !strange, isUntouched(replica), replica.view().logId());
		}

		/**
		 * Usually one comparison is enough, because this is called for every log at every
		 * tick.
		 */
		static boolean isUntouched(Replica replica) {
			return replica.view().indexes().accepted() == 0 && replica.view().status().acceptedRound().n() == 0;
		}

		LogReport touched() {
			return with(this.runs, false);
		}

		private LogReport with(boolean runs, boolean untouched) {
			return new LogReport(this.configurationId, this.begun, this.learner, this.decided, this.missingFrom, runs,
					untouched, this.logId);
		}

		/** Returns this report for the case that the log may be another one. */
		LogReport comparedTo(@Nullable LogReport own) {
			return (own != null && Lineage.differ(own.logId, this.logId)) ? with(false, this.untouched) : this;
		}

		/** Returns whether the node votes there, and knows that it does. */
		boolean votes() {
			return this.begun && !this.learner;
		}

		/** Returns whether the log only begins there once another says so. */
		boolean waits() {
			return this.untouched && (this.learner || !this.begun);
		}

	}

}
