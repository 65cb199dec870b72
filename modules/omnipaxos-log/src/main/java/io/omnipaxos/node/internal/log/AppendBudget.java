package io.omnipaxos.node.internal.log;

import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.Entry;

/**
 * Limits the memory in bytes for this node's own appends from the call until the answer,
 * and thus for the commands of a state. Thread-safe.
 */
public final class AppendBudget {

	/**
	 * Heap in bytes that an append takes in addition to its entry: a future, and the
	 * callbacks of its caller.
	 */
	public static final int OVERHEAD = 128;

	private final long maxBytes;

	private final AtomicLong held = new AtomicLong();

	public AppendBudget(long maxBytes) {
		this.maxBytes = maxBytes;
	}

	/** Returns what an append takes for so many bytes of content. */
	public static int sizeOf(int content) {
		return OVERHEAD + Entry.OVERHEAD + content;
	}

	/**
	 * Takes bytes if there is room, which there is for any number while none are taken.
	 */
	public boolean reserve(long bytes) {
		long before = this.held.getAndUpdate((held) -> hasRoom(held, bytes) ? held + bytes : held);
		return hasRoom(before, bytes);
	}

	private boolean hasRoom(long held, long bytes) {
		return held == 0 || held + bytes <= this.maxBytes;
	}

	public void release(long bytes) {
		this.held.addAndGet(-bytes);
	}

	/** Returns whether every append has been answered. */
	public boolean isUnused() {
		return this.held.get() == 0;
	}

}
