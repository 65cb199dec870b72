package io.omnipaxos.autoconfigure.stream;

/**
 * Limits the heap of large events, such as snapshots. One event always fits. Thread-safe.
 */
final class Room {

	private final long size;

	private long used;

	Room(long size) {
		this.size = size;
	}

	synchronized boolean tryTake(long bytes) {
		boolean fits = bytes == 0 || this.used == 0 || this.used + bytes <= this.size;
		this.used += fits ? bytes : 0;
		return fits;
	}

	/** Gives up a reservation, without letting others take it first. */
	synchronized boolean tryExchange(long reserved, long bytes) {
		free(reserved);
		return tryTake(bytes);
	}

	synchronized void free(long bytes) {
		this.used -= bytes;
	}

}
