package io.omnipaxos.work;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.heap.Room;

/**
 * Tells whether the works would fill the room before the {@link Archiver} has reacted,
 * which takes it a few seconds. Thread-safe.
 */
final class Growth {

	/** The part of the room by which the works may grow in a second, and at once. */
	private static final double STEP = 0.05;

	private final Room room;

	private final String log;

	private double allowed = Double.MAX_VALUE;

	private long askedAt = System.nanoTime();

	Growth(ReplicatedLog<?> log) {
		this.room = Room.of(log);
		this.log = log.name();
	}

	/** Within a second after the works have stopped growing, this is false. */
	synchronized boolean isTooFast() {
		long now = System.nanoTime();
		long size = this.room.size(this.log);
		double step = STEP * this.room.limit();
		double raised = this.allowed + step * (now - this.askedAt) / 1e9;
		this.allowed = Math.max(this.room.roomOf(this.log) / 4.0, Math.max(size - step, Math.min(raised, size + step)));
		this.askedAt = now;
		return size > this.allowed;
	}

}
