package io.omnipaxos.node.internal.follow;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Lets the watches of a node read its storage one at a time. Otherwise, the clients that
 * resume after a restart would take every connection of the application's pool.
 * Thread-safe.
 */
public final class WatchReads {

	/** These wait without a thread, so that watches which need no read pass them. */
	private final Set<Carrier> waiting = new LinkedHashSet<>();

	private boolean taken;

	/** The watch that was woken to read next. Waking all would take quadratic time. */
	private volatile @Nullable Carrier called;

	/**
	 * Runs a read, or wakes the watch when it may try again.
	 * @return the result, or {@code null} if the read has not run
	 */
	<R> @Nullable R tryRun(Carrier watch, Supplier<R> read) {
		if (!acquire(watch)) {
			return null;
		}
		try {
			return read.get();
		}
		finally {
			release();
		}
	}

	/** Calls the next watch if this one was called, and has not needed its read. */
	void turnEnded(Carrier watch) {
		if (watch.equals(this.called)) {
			callNext();
		}
	}

	/** Takes a watch that is in its last turn. */
	synchronized void forget(Carrier watch) {
		this.waiting.remove(watch);
	}

	private synchronized boolean acquire(Carrier watch) {
		if (this.taken) {
			this.waiting.add(watch);
			return false;
		}
		this.waiting.remove(watch);
		this.taken = true;
		return true;
	}

	private synchronized void release() {
		this.taken = false;
		callNext();
	}

	private synchronized void callNext() {
		Carrier next = (this.taken || this.waiting.isEmpty()) ? null : this.waiting.iterator().next();
		this.called = next;
		if (next != null) {
			this.waiting.remove(next);
			next.wake();
		}
	}

}
