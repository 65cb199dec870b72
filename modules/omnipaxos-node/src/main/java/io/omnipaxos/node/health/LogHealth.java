package io.omnipaxos.node.health;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Records how long a log has been unhealthy: it has no healthy leader, makes no progress
 * because its storage is full, or lacks entries that others have decided. The role does
 * not show whether a node is up to date: a follower that returns in the same ballot has
 * that role immediately, however much it has to fetch. Thread-safe.
 */
final class LogHealth {

	private final Supplier<ReplicaStatus> log;

	private final LongSupplier clock;

	private final Function<NodeId, String> names;

	/** Time when the log was last healthy, or of the start. */
	private long healthyAt;

	/**
	 * Number of entries that it had decided then, or -1 if it has not been healthy yet.
	 */
	private long decidedWhenHealthy = -1;

	private boolean served;

	/**
	 * Number of entries that others had decided at the last check. Later entries may
	 * still be on their way to a healthy follower.
	 */
	private long goal = Long.MAX_VALUE;

	LogHealth(Supplier<ReplicaStatus> log, LongSupplier clock, Function<NodeId, String> names) {
		this.names = names;
		this.log = log;
		this.clock = clock;
		this.healthyAt = clock.getAsLong();
	}

	/** Has to be called once per heartbeat round. */
	synchronized void check() {
		ReplicaStatus status = this.log.get();
		see(status);
		if (status.connectivity().leader()) {
			this.goal = decidedElsewhere(status);
		}
	}

	/** Treats the log as healthy, because the reason of its problem is known. */
	synchronized void excuse() {
		this.healthyAt = this.clock.getAsLong();
		this.decidedWhenHealthy = Math.max(0, this.decidedWhenHealthy);
	}

	/** Returns whether the log has been healthy since the node was started. */
	synchronized boolean hasServed() {
		return this.served;
	}

	/**
	 * Returns why the log is unhealthy, or {@code null}.
	 * @param tolerance duration of a problem that is ignored if the log was healthy
	 * before
	 */
	synchronized @Nullable HealthReason reasonAgainst(Duration tolerance) {
		ReplicaStatus status = this.log.get();
		HealthReason objection = see(status);
		Duration since = Duration.ofNanos(this.clock.getAsLong() - this.healthyAt);
		boolean isNew = this.decidedWhenHealthy < 0;
		if (objection == null || (!isNew && since.compareTo(tolerance) <= 0)) {
			return null;
		}
		long behind = decidedElsewhere(status) - status.indexes().decided();
		return new HealthReason(objection.code(), "%s (for %s ms%s%s)".formatted(objection.text(), since.toMillis(),
				isNew ? ", since the start" : "", (behind > 0) ? "; %s entries behind".formatted(behind) : ""));
	}

	private @Nullable HealthReason see(ReplicaStatus status) {
		HealthReason objection = objection(status);
		if (objection == null) {
			this.served = true;
			this.healthyAt = this.clock.getAsLong();
			this.decidedWhenHealthy = status.indexes().decided();
		}
		return objection;
	}

	private @Nullable HealthReason objection(ReplicaStatus status) {
		if (status.replaced() && !status.learner()) {
			return HealthCode.STORAGE_REPLACED.with(status.configurationId());
		}
		if (!status.connectivity().leader()) {
			return withoutLeader(status);
		}
		if (status.isStopped()) {
			return null;
		}
		if (status.full() && status.indexes().decided() == this.decidedWhenHealthy) {
			return HealthCode.STORAGE_FULL.with();
		}
		return isUpToDate(status) ? null : whyBehind(status);
	}

	private HealthReason withoutLeader(ReplicaStatus status) {
		List<NodeId> others = status.peers().stream().filter(PeerStatus::holdsAnotherLog).map(PeerStatus::pid).toList();
		if (!others.isEmpty()) {
			return HealthCode.WRONG_STORAGE.with(HealthReason.text(others, this.names));
		}
		if (!status.connectivity().prepareQuorum()) {
			return HealthCode.NO_QUORUM.with();
		}
		if (!status.begun()) {
			return HealthCode.CONFIGURATION_UNKNOWN.with(status.configurationId());
		}
		return (status.role().leads() ? HealthCode.NO_WRITE_QUORUM : HealthCode.NO_LEADER).with();
	}

	private boolean isUpToDate(ReplicaStatus status) {
		boolean settled = status.learner() || status.role() == Role.LEADING || status.role() == Role.FOLLOWING;
		return settled && status.indexes().decided() >= Math.min(this.goal, decidedElsewhere(status));
	}

	private static HealthReason whyBehind(ReplicaStatus status) {
		if (status.missingFrom() >= status.indexes().decided()) {
			return HealthCode.ENTRIES_MISSING.with();
		}
		return ((status.role() == Role.PREPARING) ? HealthCode.BECOMING_LEADER : HealthCode.CATCHING_UP).with();
	}

	private static long decidedElsewhere(ReplicaStatus status) {
		return status.peers().stream().mapToLong(PeerStatus::decidedIndex).max().orElse(0);
	}

}
