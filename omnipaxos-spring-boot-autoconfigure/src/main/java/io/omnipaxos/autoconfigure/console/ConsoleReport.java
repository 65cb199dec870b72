package io.omnipaxos.autoconfigure.console;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one node knows about itself, as nodes send it to each other and to the page:
 * fields may be added, but must not change.
 *
 * @param drained whether it has handed over the leadership
 * @param log one of its logs, or {@code null} if it does not have that
 * @param problems those of all its logs and listeners, or {@code null} if the node does
 * not report them
 */
record ConsoleReport(boolean drained, @Nullable LogSummary log, @Nullable List<Problem> problems) {

	/**
	 * What blocks a log or a listener, or what health warns of.
	 *
	 * @param listener name of the listener, or {@code null} for the log itself
	 * @param code the code of health, or the condition of the listener
	 * @param severe false for a warning or a pause
	 */
	record Problem(String log, @Nullable String listener, String code, String reason, boolean severe) {
	}

	/**
	 * One log.
	 *
	 * @param role {@code leader}, {@code follower}, or {@code learner} for one without a
	 * vote
	 * @param phase {@code prepare} or {@code accept}
	 * @param quorum whether the node is connected to its leader, or leads enough others
	 * to decide
	 * @param reason why health reports the log as unhealthy, or {@code null}
	 * @param failed whether the replica has failed and stopped
	 * @param ended configuration in which the log continues, or {@code null}
	 * @param decided length of the decided prefix
	 * @param compacted first index whose entry is kept
	 * @param snapshot whether there is a snapshot of the previous entries
	 * @param hears pids of the nodes from which messages arrive
	 * @param samples the last minutes
	 * @param changes changes of leader, the latest last
	 * @param subscriptions the listeners of the log on this node
	 * @param code code of the reason, or {@code null}
	 */
	record LogSummary(String role, String phase, boolean quorum, @Nullable String reason, boolean failed,
			@Nullable String ended, long decided, long compacted, boolean snapshot, List<Long> hears, Samples samples,
			List<LeaderChange> changes, List<Follower> subscriptions, @Nullable String code) {

	}

	/**
	 * Values at equal intervals, the latest last, or {@code null} if nothing happened.
	 *
	 * @param periodMillis time between two of them
	 * @param decided length of the decided prefix
	 * @param appendMillis average time until appends of this node were decided
	 * @param writeMillis average time of synced writes to the storage
	 */
	record Samples(int periodMillis, List<@Nullable Long> decided, List<@Nullable Double> appendMillis,
			List<@Nullable Double> writeMillis) {
	}

	/**
	 * A change of leader.
	 *
	 * @param leader pid of the new leader
	 * @param ballot its ballot, which identifies the change
	 * @param millisAgo time since this node learned of it
	 * @param cause the reason, which only the new leader knows
	 * @param pauseMillis time without a decision, if entries were being decided before
	 * @param name name of the new leader, which may have ended since, or {@code null} if
	 * the node does not report it
	 */
	record LeaderChange(long leader, String ballot, long millisAgo, @Nullable String cause, @Nullable Long pauseMillis,
			@Nullable String name) {
	}

	/**
	 * A listener.
	 *
	 * @param name its name
	 * @param position index of the next entry that it gets
	 * @param problem what blocks it, or {@code null}
	 * @param lateMillis how long ago that entry was decided, or {@code null} if the node
	 * does not report it
	 */
	record Follower(String name, long position, @Nullable String problem, @Nullable Long lateMillis) {
	}

}
