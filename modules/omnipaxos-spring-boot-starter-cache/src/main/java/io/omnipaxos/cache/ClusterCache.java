package io.omnipaxos.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * A Caffeine cache whose values have stamps. {@link #put} serves both a miss and an
 * update, so each annotated call gets a {@linkplain #view view} that knows which it is,
 * and when the call began.
 */
final class ClusterCache extends CaffeineCache {

	private static final Logger logger = LoggerFactory.getLogger(ClusterCache.class);

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private static final AtomicBoolean warned = new AtomicBoolean();

	private final Evictions evictions;

	private final Freshness freshness;

	private final int cacheSlot;

	private final @Nullable Call call;

	/** Calls that load share a view until the next eviction. */
	private volatile @Nullable ClusterCache loading;

	ClusterCache(String name, Cache<Object, Object> values, boolean allowNull, Evictions evictions) {
		super(name, values, allowNull);
		this.evictions = evictions;
		this.freshness = evictions.freshness();
		this.cacheSlot = Slots.ofCache(name);
		this.call = null;
	}

	private ClusterCache(ClusterCache cache, Call call) {
		super(cache.getName(), cache.getNativeCache(), cache.isAllowNullValues());
		this.evictions = cache.evictions;
		this.freshness = cache.freshness;
		this.cacheSlot = cache.cacheSlot;
		this.call = call;
	}

	/**
	 * Returns this cache for a call that begins now.
	 * @param loads whether it puts what it has loaded after a miss
	 */
	ClusterCache view(boolean loads) {
		long stamp = this.freshness.stamp();
		if (!loads) {
			return new ClusterCache(this, new Call(stamp, false));
		}
		ClusterCache shared = this.loading;
		if (shared == null || shared.call == null || shared.call.stamp() != stamp) {
			shared = new ClusterCache(this, new Call(stamp, true));
			this.loading = shared;
		}
		return shared;
	}

	@Override
	protected @Nullable Object lookup(Object key) {
		return (getNativeCache().getIfPresent(key) instanceof Entry entry && entry.isLoaded() && mayServe(entry))
				? entry.value().join() : null;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper found = get(key);
		return (found != null) ? CompletableFuture.completedFuture(found) : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		Object found = lookup(key);
		try {
			return (T) fromStoreValue((found != null) ? found : load(key, () -> call(loader)).join());
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw new ValueRetrievalException(key, loader, ex.getCause());
		}
	}

	private static <T> CompletableFuture<T> call(Callable<T> loader) {
		try {
			return CompletableFuture.completedFuture(loader.call());
		}
		catch (Exception ex) {
			// Wrapped here, so that a CompletionException of the loader stays the cause.
			return CompletableFuture.failedFuture(new CompletionException(ex));
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return (CompletableFuture<T>) load(key, loader).thenApply(this::fromStoreValue);
	}

	/** Callers share a load, unless an eviction has overtaken it. */
	private <T> CompletableFuture<Object> load(Object key, Supplier<CompletableFuture<T>> loader) {
		Entry own = new Entry(new CompletableFuture<>(), Slots.ofKey(getName(), key), this.freshness.stamp());
		if (!isHidden(own.slot())) {
			Object held = values().compute(key,
					(same, old) -> (old instanceof Entry entry && mayServe(entry)) ? old : own);
			if (held instanceof Entry entry && entry.value() != own.value()) {
				return entry.value();
			}
		}
		CompletableFuture.completedFuture(loader)
			.thenCompose(Supplier::get)
			.thenAccept((value) -> own.value().complete(toStoreValue(value)))
			.exceptionally((failure) -> {
				values().remove(key, own);
				own.value().completeExceptionally(failure);
				return null;
			});
		return own.value();
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		int slot = Slots.ofKey(getName(), key);
		CompletableFuture<Object> stored = CompletableFuture.completedFuture(toStoreValue(value));
		Call current = this.call;
		if (current == null && STACK.walk((frames) -> frames.anyMatch(ClusterCache::putsAResult))) {
			warnOfUnknownCall();
			evict(key);
		}
		else if (current == null || !current.loads()) {
			update(key, stored, slot, (current != null) ? current.stamp() : this.freshness.stamp());
		}
		else if (!isHidden(slot)) {
			values().put(key, new Entry(stored, slot, current.stamp()));
		}
	}

	/**
	 * Spring's interceptor may call through wrappers of the cache, and the one for
	 * transactions puts later, from a callback.
	 */
	private static boolean putsAResult(StackWalker.StackFrame frame) {
		Class<?> type = frame.getDeclaringClass();
		return (type == AbstractCacheInvoker.class && frame.getMethodName().equals("doPut"))
				|| type.getEnclosingClass() == TransactionAwareCacheDecorator.class;
	}

	/** Of concurrent updates, it is not known which was last, so none keeps its value. */
	private void update(Object key, CompletableFuture<Object> value, int slot, long began) {
		values().remove(key);
		TransactionEvictions.evict(this.evictions, slot, (index) -> {
			if (this.freshness.isOnlyEviction(slot, index, began) && this.freshness.isFresh(this.cacheSlot, began)) {
				values().put(key, new Entry(value, slot, index + 1));
			}
		});
	}

	private void warnOfUnknownCall() {
		if (!warned.getAndSet(true)) {
			logger.warn("Cache {} keeps no results of a method if it is wrapped, or the annotation names a"
					+ " 'cacheManager' or a 'cacheResolver'. Remove that wrapper or attribute", getName());
		}
	}

	/** Is not atomic, because other instances do not see the value anyway. */
	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		ValueWrapper found = get(key);
		if (found == null) {
			put(key, value);
		}
		return found;
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean present = values().remove(key) != null;
		TransactionEvictions.evict(this.evictions, Slots.ofKey(getName(), key), (index) -> {
		});
		return present;
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		boolean present = super.invalidate();
		TransactionEvictions.evict(this.evictions, this.cacheSlot, (index) -> {
		});
		return present;
	}

	/** Frees the memory of values that other instances have evicted. */
	void removeEvicted() {
		values().values().removeIf((value) -> value instanceof Entry entry && !isFresh(entry));
	}

	private boolean mayServe(Entry entry) {
		return this.freshness.hasLease() && isFresh(entry) && !isHidden(entry.slot());
	}

	private boolean isFresh(Entry entry) {
		return this.freshness.isFresh(entry.slot(), entry.stamp())
				&& this.freshness.isFresh(this.cacheSlot, entry.stamp());
	}

	private boolean isHidden(int slot) {
		return TransactionEvictions.hasEvicted(this.evictions, slot)
				|| TransactionEvictions.hasEvicted(this.evictions, this.cacheSlot);
	}

	private ConcurrentMap<Object, Object> values() {
		return getNativeCache().asMap();
	}

	private record Call(long stamp, boolean loads) {
	}

	/** A value, or a load in progress. */
	private record Entry(CompletableFuture<Object> value, int slot, long stamp) {

		boolean isLoaded() {
			return this.value.isDone() && !this.value.isCompletedExceptionally();
		}

	}

}
