package io.omnipaxos.benchmarks.store;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Counts the snapshots of a node, which it asks once a second. Thread-safe. */
final class SnapshotCount {

	private final LongSupplier compacted;

	private final AtomicLong askedAt = new AtomicLong(System.nanoTime());

	private long last;

	private volatile int count;

	SnapshotCount(LongSupplier compacted) {
		this.compacted = compacted;
		this.last = compacted.getAsLong();
	}

	int get() {
		long asked = this.askedAt.get();
		long now = System.nanoTime();
		if (now - asked > TimeUnit.SECONDS.toNanos(1) && this.askedAt.compareAndSet(asked, now)) {
			ask();
		}
		return this.count;
	}

	private synchronized void ask() {
		long index = this.compacted.getAsLong();
		this.count = this.count + ((index > this.last) ? 1 : 0);
		this.last = index;
	}

}
