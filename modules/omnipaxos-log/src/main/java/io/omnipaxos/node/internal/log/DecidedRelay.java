package io.omnipaxos.node.internal.log;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;

/**
 * Passes decided entries to many taps on a separate thread: waking a thousand listeners
 * takes tens of milliseconds, and callers wait for the log's thread. Entries that are
 * decided meanwhile are passed on together. Thread-safe.
 */
final class DecidedRelay {

	/**
	 * Entries beyond this limit are not kept here: listeners read them from the storage.
	 */
	private static final long MAX_BYTES = 4 << 20;

	private static final long WORTH_A_REST = TimeUnit.MILLISECONDS.toNanos(1);

	private final Iterable<DecidedTap> taps;

	private final OccasionalThread thread;

	/** Consecutive entries that have not been passed on yet. */
	private List<Entry> entries = new ArrayList<>();

	/** Index of the first of them. */
	private long from;

	private long bytes;

	private volatile boolean working;

	/**
	 * Creates a relay.
	 * @param taps the taps at the time of each call
	 * @param name name of its thread
	 */
	DecidedRelay(Iterable<DecidedTap> taps, String name) {
		this.taps = taps;
		this.thread = new OccasionalThread(name);
	}

	/** Returns whether entries are pending, which have to be passed on first. */
	boolean isWorking() {
		return this.working;
	}

	/**
	 * Accepts decided entries, in the order of the log.
	 * @return whether they will be passed on: not if the system can't start a thread
	 */
	synchronized boolean offer(long start, List<Entry> decided, long size) {
		if (!this.working) {
			this.working = this.thread.run(this::work);
			if (!this.working) {
				return false;
			}
		}
		if (this.from + this.entries.size() != start || this.bytes + size > MAX_BYTES) {
			// Listeners read the entries that are left out here from the storage.
			this.entries = new ArrayList<>();
			this.from = start;
			this.bytes = 0;
		}
		this.entries.addAll(decided);
		this.bytes += size;
		return true;
	}

	private void work() {
		for (Batch next = take(); next != null; next = take()) {
			Batch batch = next;
			long begun = System.nanoTime();
			this.taps.forEach((tap) -> tap.decided(batch.from(), batch.entries(), batch.bytes()));
			long taken = System.nanoTime() - begun;
			if (taken > WORTH_A_REST) {
				// Gives the processor to the log and to the listeners that are awake now.
				LockSupport.parkNanos(taken);
			}
		}
	}

	private synchronized @Nullable Batch take() {
		if (this.entries.isEmpty()) {
			this.working = false;
			return null;
		}
		Batch batch = new Batch(this.from, this.entries, this.bytes);
		this.from += this.entries.size();
		this.entries = new ArrayList<>();
		this.bytes = 0;
		return batch;
	}

	/** Ends the thread. */
	void stop() {
		this.thread.stop();
	}

	private record Batch(long from, List<Entry> entries, long bytes) {
	}

}
