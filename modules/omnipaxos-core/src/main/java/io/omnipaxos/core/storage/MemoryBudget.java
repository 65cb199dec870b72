package io.omnipaxos.core.storage;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the logs of one node use together. Writes that had started
 * before the limit was reached may exceed it. Thread-safe.
 */
final class MemoryBudget {

	private final long limit;

	private final AtomicLong held = new AtomicLong();

	MemoryBudget(long limit) {
		if (limit < 1) {
			throw new IllegalArgumentException("The limit of bytes in memory must be positive, not " + limit);
		}
		this.limit = limit;
	}

	long limit() {
		return this.limit;
	}

	void add(long bytes) {
		this.held.addAndGet(bytes);
	}

	boolean hasRoom() {
		return this.held.get() < this.limit;
	}

}
