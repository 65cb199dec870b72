package io.omnipaxos.core.internal.replication;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Entries that were sent to a follower and are not confirmed yet. Their size is limited
 * by the follower's window.
 */
final class EntriesInFlight {

	private final Queue<Flight> flights = new ArrayDeque<>();

	private long bytes;

	/** Returns the size of all entries in flight. */
	long bytes() {
		return this.bytes;
	}

	/** Records that entries up to an index were sent. */
	void add(long end, long size) {
		this.flights.add(new Flight(end, size));
		this.bytes += size;
	}

	/** Records that the follower has confirmed everything below an index. */
	void arrived(long index) {
		while (!this.flights.isEmpty() && this.flights.element().end() <= index) {
			this.bytes -= this.flights.remove().bytes();
		}
	}

	/** Treats everything in flight as lost. */
	void clear() {
		this.flights.clear();
		this.bytes = 0;
	}

	private record Flight(long end, long bytes) {
	}

}
