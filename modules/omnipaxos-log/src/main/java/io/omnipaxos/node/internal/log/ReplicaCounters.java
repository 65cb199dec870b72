package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.node.ReplicaMetrics;

/** Counts for {@link ReplicaMetrics}. Thread-safe. */
final class ReplicaCounters {

	private final AtomicLong decided = new AtomicLong();

	private final AtomicLong decidedBytes = new AtomicLong();

	private final AtomicLong elections = new AtomicLong();

	private final AtomicLong writes = new AtomicLong();

	private final AtomicLong writeNanos = new AtomicLong();

	private final AtomicLong entriesWritten = new AtomicLong();

	private final AtomicLong received = new AtomicLong();

	private final AtomicLong inboxDropped = new AtomicLong();

	void decided(List<? extends Entry> entries) {
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += entry.size();
		}
		this.decidedBytes.addAndGet(bytes);
		this.decided.addAndGet(entries.size());
	}

	long decidedEntries() {
		return this.decided.get();
	}

	long decidedBytes() {
		return this.decidedBytes.get();
	}

	void leaderChanged() {
		this.elections.incrementAndGet();
	}

	void written(int entries, long nanos) {
		this.writes.incrementAndGet();
		this.writeNanos.addAndGet(nanos);
		this.entriesWritten.addAndGet(entries);
	}

	void received(int messages) {
		this.received.addAndGet(messages);
	}

	void dropped(int messages) {
		this.inboxDropped.addAndGet(messages);
	}

	ReplicaMetrics snapshot(Appends appends) {
		return new ReplicaMetrics(appends.taken(), appends.refused(), this.decided.get(), this.elections.get(),
				this.writes.get(), this.writeNanos.get(), this.entriesWritten.get(), this.received.get(),
				this.inboxDropped.get(), appends.timed(), appends.timedNanos());
	}

}
