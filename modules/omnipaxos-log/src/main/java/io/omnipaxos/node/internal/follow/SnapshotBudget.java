package io.omnipaxos.node.internal.follow;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Limits the copies of a log's snapshot that watches hold at once. They can't share one,
 * because a watcher may change it. A watch that waits holds no thread. Thread-safe.
 */
final class SnapshotBudget {

	/** A snapshot takes several times its stored size while it is decoded and sent. */
	private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 32;

	private final Set<Carrier> waiting = new LinkedHashSet<>();

	private long used;

	/**
	 * Runs a delivery if its snapshot fits, or is the only one. Otherwise, the watch is
	 * woken when another delivery ends.
	 * @param bytes stored size of the snapshot
	 * @return whether the delivery has run, and has returned true
	 */
	boolean tryRun(Carrier watch, long bytes, BooleanSupplier delivery) {
		if (!acquire(watch, bytes)) {
			return false;
		}
		try {
			return delivery.getAsBoolean();
		}
		finally {
			release(bytes);
		}
	}

	synchronized void forget(Carrier watch) {
		this.waiting.remove(watch);
	}

	private synchronized boolean acquire(Carrier watch, long bytes) {
		if (this.used > 0 && this.used + bytes > MAX_BYTES) {
			this.waiting.add(watch);
			return false;
		}
		this.waiting.remove(watch);
		this.used += bytes;
		return true;
	}

	private synchronized void release(long bytes) {
		this.used -= bytes;
		this.waiting.forEach(Carrier::wake);
	}

}
