package io.omnipaxos.autoconfigure.stream;

import java.util.concurrent.atomic.AtomicLong;

/** An event for the clients of one view, with the hidden entries before it. */
final class Chunk {

	/** The heap of the chunk, its place and its entry in the cache. */
	private static final int OVERHEAD = 300;

	/** The event, which is empty if there are only hidden entries. */
	final byte[] bytes;

	/** Where a client is after it. */
	final Place next;

	final long createdAt = System.nanoTime();

	private final AtomicLong taken;

	private final long end;

	/** The clients that have not written all of it. For the cache. */
	int holders;

	/** For the cache. */
	boolean cached;

	/** Whether a client has taken it, or none ever will. For the cache. */
	boolean settled;

	/**
	 * Creates a chunk.
	 * @param begin cost of the earlier chunks of its watcher
	 * @param taken tells that watcher how far its fastest client is
	 */
	Chunk(byte[] bytes, Place next, long begin, AtomicLong taken) {
		this.bytes = bytes;
		this.next = next;
		this.taken = taken;
		this.end = begin + cost();
	}

	long cost() {
		return OVERHEAD + (long) this.bytes.length;
	}

	/** Returns what it needs of the {@link Room}, beyond the allowance of a client. */
	long room() {
		return (this.bytes.length > Client.WRITE_BYTES) ? this.bytes.length : 0;
	}

	void markTaken() {
		if (this.taken.get() < this.end) {
			this.taken.set(this.end);
		}
	}

}
