package io.omnipaxos.cache;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether a value may be served, from the evictions that this instance knows, and
 * its lease. A value with the stamp <i>s</i> was loaded after all evictions below the
 * index <i>s</i>. Thread-safe.
 */
final class Freshness {

	/** The holder ends its lease a tenth early, as clocks run at different speeds. */
	private static final Duration HELD = EvictionTable.LEASE.multipliedBy(9).dividedBy(10);

	/** For each slot, the lowest stamp that is fresh. */
	private final AtomicLongArray lowest = new AtomicLongArray(Slots.COUNT);

	/** The same before the last eviction of the slot. */
	private final long[] previous = new long[Slots.COUNT];

	private final RecentPuts puts = new RecentPuts();

	private final Set<StampedValues> caches = Collections.newSetFromMap(new WeakHashMap<>());

	private volatile long stamp;

	private volatile @Nullable Lease lease;

	private final AtomicReference<@Nullable Runnable> beforeRead = new AtomicReference<>();

	/** Has the stamps of a cache renewed before puts are forgotten. */
	synchronized void register(StampedValues cache) {
		this.caches.add(cache);
	}

	/** Has readers run an action, until one of them has completed it. */
	void beforeNextRead(Runnable action) {
		this.beforeRead.set(action);
	}

	/** Announces a read. If this instance has rested, that waits briefly for a lease. */
	void reading() {
		Runnable action = this.beforeRead.get();
		if (action != null) {
			action.run();
			this.beforeRead.compareAndSet(action, null);
		}
	}

	/** Returns the stamp for a value whose loading begins now. */
	long stamp() {
		return this.stamp;
	}

	/**
	 * Ask this before {@link #isFresh}: a lease vouches for the evictions that were known
	 * when it was granted.
	 */
	boolean hasLease() {
		Lease current = this.lease;
		return current != null && current.isValid();
	}

	boolean isFresh(int slot, long stamp) {
		return stamp >= this.lowest.get(slot);
	}

	RecentPuts puts() {
		return this.puts;
	}

	/**
	 * Returns whether the eviction at an index is the only one of a slot since a stamp.
	 */
	synchronized boolean isOnlyEviction(int slot, long index, long since) {
		return this.lowest.get(slot) == index + 1 && since >= this.previous[slot];
	}

	synchronized void evicted(List<Integer> slots, long index) {
		if (slots.contains(Slots.ALL)) {
			missed(index + 1);
			return;
		}
		List<Put> announced = Put.decode(slots);
		if (announced.isEmpty()) {
			slots.forEach((slot) -> this.previous[slot] = this.lowest.getAndSet(slot, index + 1));
		}
		this.puts.add(announced, index);
		this.stamp = index + 1;
		if (this.puts.isFull()) {
			this.caches.forEach((cache) -> cache.renew(index + 1));
			this.puts.forgetOldest();
		}
	}

	/** Any slot may have been evicted below the index. */
	synchronized void missed(long index) {
		for (int slot = 0; slot < Slots.COUNT; slot++) {
			this.lowest.set(slot, index);
			this.previous[slot] = index;
		}
		this.stamp = index;
	}

	void leased(Moment requested) {
		this.lease = new Lease(new Moment(requested.nanos() + HELD.toNanos(), requested.millis() + HELD.toMillis()));
	}

	void released() {
		this.lease = null;
	}

	/**
	 * Ends when either clock says so: the monotonic one may stand still while a machine
	 * is suspended, and the wall clock may be set back.
	 */
	private static final class Lease {

		private final Moment end;

		/** A millisecond of the wall clock in which both clocks were before the end. */
		private volatile long validAt = Long.MIN_VALUE;

		Lease(Moment end) {
			this.end = end;
		}

		/** Clocks take much of the time of a hit, so one is read once a millisecond. */
		boolean isValid() {
			long millis = System.currentTimeMillis();
			if (millis == this.validAt) {
				return true;
			}
			boolean valid = millis < this.end.millis() && System.nanoTime() - this.end.nanos() < 0;
			this.validAt = valid ? millis : Long.MIN_VALUE;
			return valid;
		}

	}

	/** A time on the monotonic clock and on the wall clock. */
	record Moment(long nanos, long millis) {

		static Moment now() {
			return new Moment(System.nanoTime(), System.currentTimeMillis());
		}

	}

}
