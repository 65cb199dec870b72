package io.omnipaxos.node.internal.log;

import java.time.Duration;

import io.omnipaxos.core.ReplicaStatus;

/**
 * Detects that a log whose storage is full has decided nothing for a while. A full log
 * that still decides entries is only slowed down to the rate at which space is freed. Not
 * thread-safe.
 */
final class Standstill {

	static final Duration PATIENCE = Duration.ofSeconds(3);

	private long decided = -1;

	private long movedNanos;

	private boolean told;

	/** Returns whether a warning has just become necessary. */
	boolean begins(ReplicaStatus status, long nowNanos) {
		if (!status.full() || status.indexes().decided() != this.decided) {
			this.decided = status.indexes().decided();
			this.movedNanos = nowNanos;
			this.told = false;
		}
		if (this.told || nowNanos - this.movedNanos < PATIENCE.toNanos()) {
			return false;
		}
		this.told = status.full();
		return this.told;
	}

}
