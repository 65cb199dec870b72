package io.omnipaxos.node.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.internal.follow.LogSubscription;
import io.omnipaxos.node.internal.follow.Subscriptions;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateStatus;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.StateStatus.Warning;
import org.jspecify.annotations.Nullable;

/**
 * Observes what applies a log, which is its replicated state, or the listeners of a plain
 * log. They are up to date once they have applied the entries that the log had when it
 * became healthy. Later entries are applied as they arrive. If that is slow, it is slow
 * on all nodes, so refusing callers would not help. Thread-safe.
 */
final class ReplayCheck {

	/** Half of the time that Kubernetes gives a rollout to make progress. */
	static final Duration LONGEST_WAIT_FOR_LISTENERS = Duration.ofMinutes(5);

	/** A listener takes a whole snapshot in one call, which is therefore long. */
	private static final int TOLERANCES_FOR_SNAPSHOT = 10;

	/** A shorter call of the node's state may only be slow. */
	private static final int TOLERANCES_FOR_CALL = 3;

	private static final String EXEMPTION = "If requests don't depend on it, let it follow with FollowOptions.inBackground()";

	private static final long UNKNOWN = -1;

	private final Duration tolerance;

	private final LongSupplier clock;

	/**
	 * Index up to which entries have to be applied, or unknown while the log or its state
	 * is not healthy.
	 */
	private long goal = UNKNOWN;

	private long goalSetAt;

	/**
	 * Whether the wait for the listeners is over. It is not repeated after the start of
	 * the application, because a listener may be slow by design, or may itself wait for
	 * the node to be up.
	 */
	private boolean replayed;

	/** The last goal of that wait. */
	private long replayEnd = UNKNOWN;

	/** When the log was last found unhealthy, or its listeners awaited. */
	private long awaitedAt;

	ReplayCheck(Duration tolerance, LongSupplier clock) {
		this.tolerance = tolerance;
		this.clock = clock;
		this.awaitedAt = clock.getAsLong();
	}

	/** The goal and the end of the wait stay as they are. */
	synchronized void includeNewListeners() {
		this.replayed = false;
	}

	/** Returns the problem of a state, or {@code null}. */
	synchronized @Nullable HealthReason reason(Replicated<?> state, boolean logHealthy) {
		StateStatus status = state.status();
		updateGoal(state.log(), logHealthy && status.condition() == Condition.RUNNING);
		if (status.applied() < this.goal) {
			return HealthCode.STATE_LOADING.with(status.applied(), this.goal);
		}
		Warning warning = status.warning();
		HealthCode code = (warning != null) ? HealthCode.of(warning) : HealthCode.of(status.condition());
		if (code != null) {
			return code.with(status.problem());
		}
		Room room = Room.of(state.log());
		return room.isFilledBy(state.log().name()) ? HealthCode.MEMORY_LOW.with(room.describe()) : null;
	}

	/** Returns the problem of a plain log's listeners or snapshots, or {@code null}. */
	synchronized @Nullable HealthReason reason(DefaultReplicatedLog<?> log, boolean logHealthy) {
		updateGoal(log, logHealthy);
		if (!this.replayed) {
			this.replayEnd = this.goal;
		}
		if (!this.replayed || !logHealthy) {
			this.awaitedAt = this.clock.getAsLong();
		}
		List<? extends LogSubscription<?>> listeners = log.followers().inForeground();
		for (LogSubscription<?> listener : listeners) {
			// Until the first replay has ended, the node has no callers to keep.
			String unreadable = listener.unreadable(this.replayed ? this.tolerance : Duration.ZERO);
			if (unreadable != null) {
				return HealthCode.UPGRADE_NEEDED.with("A listener waits, because " + unreadable);
			}
		}
		HealthReason ofState = reasonAgainstState(log.followers());
		if (ofState != null) {
			return ofState;
		}
		if (!this.replayed && this.goal != UNKNOWN) {
			SubscriptionStatus slowest = slowest(listeners, log.indexes().compacted());
			if (slowest != null && this.clock.getAsLong() - this.goalSetAt < LONGEST_WAIT_FOR_LISTENERS.toNanos()) {
				return HealthCode.CATCHING_UP.with()
					.and("The listener %s has replayed %s of %s entries".formatted(slowest.name(), slowest.position(),
							this.goal))
					.and(EXEMPTION);
			}
			this.replayed = true;
		}
		String snapshots = log.snapshotProblem();
		return (snapshots != null) ? HealthCode.SNAPSHOT_FAILED.with(snapshots) : null;
	}

	private @Nullable HealthReason reasonAgainstState(Subscriptions<?> listeners) {
		for (SubscriptionStatus state : listeners.ofState(this.replayEnd)) {
			if (state.condition() == SubscriptionStatus.Condition.FAILED || hangs(state)) {
				return HealthCode.STATE_FAILED
					.with("The listener %s is the state of this node, and %s".formatted(state.name(), state.reason()))
					.and("To recover from a failure, close the subscription, and follow again with FollowOptions.asState()")
					.and(EXEMPTION);
			}
		}
		SubscriptionStatus recovering = listeners.recovering(this.replayEnd);
		return (recovering != null) ? HealthCode.CATCHING_UP.with()
			.and("The listener %s follows again after a failure, and is %s entries behind".formatted(recovering.name(),
					recovering.behind()))
				: null;
	}

	/**
	 * Only the time in which the node was up counts, because the call may wait for that.
	 */
	private boolean hangs(SubscriptionStatus state) {
		Duration limit = this.tolerance.multipliedBy(TOLERANCES_FOR_CALL);
		Instant since = state.since();
		return state.condition() != SubscriptionStatus.Condition.PAUSED && since != null
				&& since.plus(limit).isBefore(Instant.now())
				&& this.clock.getAsLong() - this.awaitedAt > limit.toNanos();
	}

	private @Nullable SubscriptionStatus slowest(List<? extends LogSubscription<?>> listeners, long compacted) {
		return listeners.stream()
			.map(LogSubscription::status)
			.filter((status) -> status.position() < this.goal && isAdvancing(status, compacted))
			.min(Comparator.comparingLong(SubscriptionStatus::position))
			.orElse(null);
	}

	/** A listener is not advancing if it is paused, failed, retried or blocked. */
	private boolean isAdvancing(SubscriptionStatus status, long compacted) {
		Instant blockedSince = status.since();
		return blockedSince == null || (status.condition() == SubscriptionStatus.Condition.FOLLOWING
				&& status.position() < compacted
				&& blockedSince.plus(this.tolerance.multipliedBy(TOLERANCES_FOR_SNAPSHOT)).isAfter(Instant.now()));
	}

	/**
	 * The goal includes entries that are not decided yet, as after a restart of all
	 * nodes, unless a new leader discards them.
	 */
	private void updateGoal(ReplicatedLog<?> log, boolean healthy) {
		if (!healthy) {
			this.goal = UNKNOWN;
		}
		else if (this.goal == UNKNOWN) {
			this.goal = log.indexes().accepted();
			this.goalSetAt = this.clock.getAsLong();
		}
		else {
			this.goal = Math.min(this.goal, log.indexes().accepted());
		}
	}

}
