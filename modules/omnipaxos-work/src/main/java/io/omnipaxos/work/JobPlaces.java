package io.omnipaxos.work;

import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The places that the jobs of one method have on a node, and how many of them it needs. A
 * job keeps its place while it waits for a {@linkplain Permits permit}, because a long
 * job would not give it back in time. So a method that has reached its rate only needs as
 * many places as it has lately kept busy. Not thread-safe.
 */
final class JobPlaces {

	/** Permits return in bursts, so a shorter time would not show the mean. */
	private static final long WINDOW_NANOS = Permits.KEPT.multipliedBy(2).toNanos();

	/** A lower mean number of jobs counts as none. */
	private static final double NEGLIGIBLE = 0.1;

	/** This leaves room for jobs that take longer than the latest ones. */
	private static final double HEADROOM = 1.25;

	private final int reserved;

	private final LongSupplier nanoTime;

	/** The runs whose code has not returned. */
	private final Set<Ticket> runs = new HashSet<>();

	/** The ids of those that wait for a permit. */
	private final Set<String> waiting = new HashSet<>();

	private long windowStart;

	private long measuredAt;

	private double busyNanos;

	private double waitedNanos;

	private int used;

	private int needed = Integer.MAX_VALUE;

	JobPlaces(int reserved, LongSupplier nanoTime) {
		this.reserved = reserved;
		this.nanoTime = nanoTime;
		this.windowStart = nanoTime.getAsLong();
		this.measuredAt = this.windowStart;
	}

	int taken() {
		return this.runs.size();
	}

	int reserved() {
		return this.reserved;
	}

	/**
	 * Returns how many places another method has to leave to it. Those that it has lately
	 * used count too, or long jobs would take them between two of its bursts.
	 * @param ofOther how many the other one has. It never has to settle for fewer
	 */
	int claimed(int ofOther) {
		measure();
		return Math.max(taken(), Math.min(this.used, ofOther));
	}

	boolean needsAnother() {
		measure();
		return this.runs.isEmpty() || taken() < this.needed;
	}

	boolean waitsForPermit() {
		return !this.waiting.isEmpty();
	}

	void take(Ticket run) {
		measure();
		this.runs.add(run);
	}

	/** Returns whether such a run had a place. */
	boolean release(Predicate<Ticket> run) {
		measure();
		return this.runs.removeIf(run);
	}

	void setWaiting(String id, boolean waits) {
		measure();
		if (waits) {
			this.waiting.add(id);
		}
		else {
			this.waiting.remove(id);
		}
	}

	private void measure() {
		long now = this.nanoTime.getAsLong();
		double elapsed = (double) (now - this.measuredAt);
		this.measuredAt = now;
		this.busyNanos += elapsed * (taken() - this.waiting.size());
		this.waitedNanos += elapsed * this.waiting.size();
		long window = now - this.windowStart;
		if (window >= WINDOW_NANOS) {
			boolean atRate = this.waitedNanos / window >= NEGLIGIBLE;
			this.needed = atRate ? (int) Math.ceil(HEADROOM * this.busyNanos / window) : Integer.MAX_VALUE;
			this.used = (int) Math.ceil(this.busyNanos / window - NEGLIGIBLE);
			this.windowStart = now;
			this.busyNanos = 0;
			this.waitedNanos = 0;
		}
	}

}
