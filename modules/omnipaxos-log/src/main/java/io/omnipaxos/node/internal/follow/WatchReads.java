package io.omnipaxos.node.internal.follow;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Lets the watches of a node read its storage one at a time. Otherwise, the clients that
 * resume after a restart would take every connection of the application's pool.
 * Thread-safe.
 */
public final class WatchReads {

	/** Behind a read that lasts longer, a watch waits without a thread. */
	private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final Set<Carrier> waiting = new LinkedHashSet<>();

	private boolean taken;

	private long takenAt;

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

	private synchronized boolean acquire(Carrier watch) {
		try {
			while (this.taken && patience() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, patience());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (this.taken) {
			this.waiting.add(watch);
			return false;
		}
		this.taken = true;
		this.takenAt = System.nanoTime();
		return true;
	}

	private long patience() {
		return this.takenAt + PATIENCE_NANOS - System.nanoTime();
	}

	private synchronized void release() {
		this.taken = false;
		notifyAll();
		this.waiting.forEach(Carrier::wake);
		this.waiting.clear();
	}

}
