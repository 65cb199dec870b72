package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Tells how long ago the first entry was decided that a listener has not processed yet,
 * to about a second. Thread-safe.
 */
final class Lateness {

	private static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

	/** Enough for an hour; after that the resolution is coarser. */
	private static final int MAX_MARKS = 3600;

	private final Queue<Mark> marks = new ArrayDeque<>();

	private Mark latest = new Mark(0, 0);

	private long markedAt;

	private final LongSupplier taken;

	/**
	 * Creates what times a listener.
	 * @param taken returns the next index that it wants
	 */
	Lateness(LongSupplier taken) {
		this.taken = taken;
	}

	/** Reports how much of the log is decided by now. */
	synchronized void decided(long index) {
		long now = System.nanoTime();
		this.latest = new Mark(index, now);
		if (first() != null && now - this.markedAt >= STEP_NANOS && this.marks.size() < MAX_MARKS) {
			mark(this.latest);
		}
	}

	private void mark(Mark mark) {
		this.marks.add(mark);
		this.markedAt = mark.nanos();
	}

	/** Returns the first mark that the listener has not reached, if there is one. */
	private @Nullable Mark first() {
		long index = this.taken.getAsLong();
		Mark first = this.marks.peek();
		while (first != null && first.index() <= index) {
			this.marks.remove();
			first = this.marks.peek();
		}
		if (first == null && this.latest.index() > index) {
			mark(this.latest);
		}
		return this.marks.peek();
	}

	/** Returns zero if the listener has processed everything. */
	synchronized Duration late() {
		Mark first = first();
		return (first != null) ? Duration.ofNanos(System.nanoTime() - first.nanos()) : Duration.ZERO;
	}

	/**
	 * The length of the decided log at some time.
	 *
	 * @param index length of the log's decided prefix
	 * @param nanos when that was, by {@link System#nanoTime}
	 */
	private record Mark(long index, long nanos) {
	}

}
