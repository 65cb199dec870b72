package io.omnipaxos.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.cache.TransactionEvictions.Uncommitted;
import org.jspecify.annotations.Nullable;

/**
 * The values of one cache at this instance, and their stamps. Thread-safe.
 * <p>
 * A reader checks the stamp, and then takes the value, without a lock. If a writer has
 * replaced the value in between, the new one may be served too, because a value is only
 * stored while it is fresh.
 */
final class StampedValues {

	private static final int SWEEP_AT_LEAST = 1024;

	private final String name;

	private final int cacheSlot;

	private final LocalCache local;

	private final Freshness freshness;

	private final Map<Object, Stamp> stamps = new ConcurrentHashMap<>();

	private final Map<Object, Load> loads = new ConcurrentHashMap<>();

	/**
	 * The local cache does not tell what it drops, so stamps are swept as they double.
	 */
	private volatile int sweepAt = SWEEP_AT_LEAST;

	StampedValues(String name, LocalCache local, Freshness freshness) {
		this.name = name;
		this.cacheSlot = Slots.ofCache(name);
		this.local = local;
		this.freshness = freshness;
		freshness.register(this);
	}

	int cacheSlot() {
		return this.cacheSlot;
	}

	/** Returns a value that may be served, and counts a hit or a miss. */
	@Nullable Object get(Object key) {
		this.freshness.reading();
		Stamp stamp = this.stamps.get(key);
		if (stamp != null && mayServe(stamp)) {
			return this.local.get(key);
		}
		Object uncommitted = uncommitted(key);
		if (uncommitted != null) {
			return uncommitted;
		}
		if (stamp != null && !isFresh(stamp)) {
			removeIfUnused(stamp);
		}
		if (!this.local.contains(key)) {
			// The local cache counts the miss.
			this.local.get(key);
		}
		return null;
	}

	/** Same as above, without counting. */
	@Nullable Object peek(Object key) {
		this.freshness.reading();
		Stamp stamp = this.stamps.get(key);
		return (stamp != null && mayServe(stamp)) ? this.local.peek(key) : uncommitted(key);
	}

	/** Returns the result of a running load that may be served. */
	@Nullable CompletableFuture<@Nullable Object> loading(Object key) {
		Load load = this.loads.get(key);
		return (load != null && mayServe(load.stamp())) ? load.value().copy() : null;
	}

	private @Nullable Object uncommitted(Object key) {
		Map<Integer, Uncommitted> kept = TransactionEvictions.kept(this.freshness);
		Uncommitted found = kept.isEmpty() ? null : kept.get(Slots.ofKey(this.name, key));
		return (found != null && found.cache() == this && found.key().equals(key) && this.freshness.hasLease()
				&& isFresh(stamp(key, found.began()))) ? found.value() : null;
	}

	/** Returns the keys that may have a value. */
	Stream<Object> keys() {
		return this.stamps.keySet().stream();
	}

	/**
	 * Loads and stores a value. Callers share a load, unless an eviction has overtaken
	 * it.
	 * @param began stamp from before the loader could read anything
	 * @param loader completes with {@code null} to store nothing
	 */
	@SuppressWarnings({ "FutureReturnValueIgnored", "ReferenceEquality" })
	CompletableFuture<@Nullable Object> load(Object key, long began,
			Supplier<CompletableFuture<@Nullable Object>> loader) {
		Load own = new Load(stamp(key, began), new CompletableFuture<>());
		if (!isHidden(own.stamp())) {
			Load shared = this.loads.merge(key, own, (old, same) -> mayServe(old.stamp()) ? old : own);
			if (shared.value() != own.value()) {
				return shared.value().copy();
			}
		}
		CompletableFuture.completedFuture(key).thenCompose((same) -> {
			Object meanwhile = peek(key);
			return (meanwhile != null) ? CompletableFuture.completedFuture(meanwhile)
					: loadAndStore(own.stamp(), loader);
		}).handle((value, failure) -> {
			this.loads.remove(key, own);
			return (failure != null) ? own.value().completeExceptionally(failure) : own.value().complete(value);
		});
		return own.value().copy();
	}

	private CompletableFuture<@Nullable Object> loadAndStore(Stamp stamp,
			Supplier<CompletableFuture<@Nullable Object>> loader) {
		boolean hidden = isHidden(stamp);
		Thread caller = Thread.currentThread();
		return loader.get().thenApply((value) -> {
			if (value != null && !hidden) {
				store(stamp, value);
			}
			else if (value != null && caller.equals(Thread.currentThread())) {
				putInTransaction(stamp.key, value, stamp.began);
			}
			return value;
		});
	}

	/** Stores a value, unless an eviction has overtaken it. */
	void put(Object key, Object value, long began) {
		store(stamp(key, began), value);
	}

	/** Same as above, for a value that equal puts spare. */
	void put(Object key, Object value, long began, long digest) {
		store(new Stamp(key, id(key), digest, began), value);
	}

	/** Stores a value for the current transaction alone, if that has evicted the key. */
	void putInTransaction(Object key, Object value, long began) {
		TransactionEvictions.keep(this.freshness, Slots.ofKey(this.name, key),
				new Uncommitted(this, key, value, began));
	}

	/** Returns the value that may be served, or else stores this one. */
	synchronized @Nullable Object putIfAbsent(Object key, Object value, long began, long digest) {
		Object found = peek(key);
		if (found == null) {
			put(key, value, began, digest);
		}
		return found;
	}

	private void store(Stamp stamp, Object value) {
		if (isHidden(stamp)) {
			putInTransaction(stamp.key, value, stamp.began);
			return;
		}
		synchronized (this) {
			if (!isFresh(stamp)) {
				return;
			}
			Stamp old = this.stamps.get(stamp.key);
			if (old != null && !this.local.contains(stamp.key)) {
				// With weak keys, an equal key is another entry, which must not inherit
				// the stamp.
				this.local.remove(old.key);
			}
			this.local.put(stamp.key, value);
			this.stamps.put(stamp.key, stamp);
		}
		if (this.stamps.size() > this.sweepAt) {
			sweep();
		}
	}

	/** Stops serving a value, but leaves it to be replaced, which a listener is told. */
	synchronized void outdate(Object key) {
		this.loads.remove(key);
		this.stamps.computeIfPresent(key, (same, old) -> new Stamp(old.key, old.id, old.digest, -1));
	}

	/** Returns whether there was a value. */
	synchronized boolean remove(Object key) {
		this.loads.remove(key);
		Stamp old = this.stamps.remove(key);
		return this.local.remove((old != null) ? old.key : key);
	}

	/** Returns whether there was a value. */
	synchronized boolean clear() {
		boolean present = keys().anyMatch(this.local::contains);
		this.loads.clear();
		this.stamps.clear();
		this.local.clear();
		return present;
	}

	/** Frees the values that other instances have evicted, and stamps without a value. */
	void sweep() {
		this.sweepAt = Integer.MAX_VALUE;
		try {
			this.stamps.values().forEach(this::removeIfUnused);
		}
		finally {
			this.sweepAt = Math.max(SWEEP_AT_LEAST, 2 * this.stamps.size());
		}
	}

	/**
	 * Gives the fresh values the present stamp, which is as true of them as their own.
	 * One that is stored meanwhile may keep its stamp, which at worst costs a miss. Takes
	 * no lock, and calls no code of the application.
	 */
	void renew(long present) {
		for (Stamp stamp : this.stamps.values()) {
			if (stamp.began < present && isFresh(stamp)) {
				stamp.began = present;
			}
		}
	}

	private synchronized void removeIfUnused(Stamp stamp) {
		if ((!isFresh(stamp) || !this.local.contains(stamp.key)) && this.stamps.remove(stamp.key, stamp)) {
			this.local.remove(stamp.key);
		}
	}

	boolean isUnlimited() {
		return this.local.isUnlimited();
	}

	private Stamp stamp(Object key, long began) {
		return new Stamp(key, id(key), ValueDigest.NONE, began);
	}

	KeyId id(Object key) {
		return KeyId.of(this.name, key);
	}

	private boolean mayServe(Stamp stamp) {
		return this.freshness.hasLease() && isFresh(stamp) && !isHidden(stamp);
	}

	private boolean isFresh(Stamp stamp) {
		long began = stamp.began;
		return this.freshness.puts().spare(stamp.id, stamp.digest, began)
				&& this.freshness.isFresh(stamp.id.slot(), began) && this.freshness.isFresh(this.cacheSlot, began);
	}

	private boolean isHidden(Stamp stamp) {
		return TransactionEvictions.hasEvicted(this.freshness, stamp.id.slot(), this.cacheSlot);
	}

	private static final class Stamp {

		private final Object key;

		private final KeyId id;

		private final long digest;

		private volatile long began;

		Stamp(Object key, KeyId id, long digest, long began) {
			this.key = key;
			this.id = id;
			this.digest = digest;
			this.began = began;
		}

	}

	private record Load(Stamp stamp, CompletableFuture<@Nullable Object> value) {
	}

}
