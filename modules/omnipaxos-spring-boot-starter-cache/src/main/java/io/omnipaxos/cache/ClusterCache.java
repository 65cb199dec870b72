package io.omnipaxos.cache;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.cache.CallEvictions.Eviction;
import io.omnipaxos.cache.Misses.Miss;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * A cache whose evictions hold on all instances. {@link #put} serves both a miss and an
 * update, so each annotated call gets a view that knows which it is, and when the call
 * began.
 */
final class ClusterCache extends AbstractValueAdaptingCache {

	private static final Logger logger = LoggerFactory.getLogger(ClusterCache.class);

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private final String name;

	private final StampedValues values;

	private final Freshness freshness;

	private final Supplier<Evictions> evictions;

	private final Set<String> warnings;

	private final @Nullable Call call;

	ClusterCache(String name, LocalCache local, boolean allowNull, Freshness freshness, Supplier<Evictions> evictions) {
		super(allowNull);
		this.name = name;
		this.values = new StampedValues(name, local, freshness);
		this.freshness = freshness;
		this.evictions = evictions;
		this.warnings = ConcurrentHashMap.newKeySet();
		this.call = null;
	}

	private ClusterCache(ClusterCache cache, Call call) {
		super(cache.isAllowNullValues());
		this.name = cache.name;
		this.values = cache.values;
		this.freshness = cache.freshness;
		this.evictions = cache.evictions;
		this.warnings = cache.warnings;
		this.call = call;
	}

	/** Returns this cache for a call that begins now, and puts what it has loaded. */
	ClusterCache loadingView() {
		// An instance that has rested may be behind, and would outdate the load.
		this.freshness.reading();
		return new ClusterCache(this, new Call(this.freshness.stamp(), true, Eviction::send));
	}

	/** Returns this cache for a call that begins now, and updates or evicts. */
	ClusterCache changingView(Consumer<Eviction> sender) {
		return new ClusterCache(this, new Call(EarlierReads.stamp(this.freshness), false, sender));
	}

	StampedValues values() {
		return this.values;
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Object getNativeCache() {
		return new ClusterMap(this);
	}

	@Override
	protected @Nullable Object lookup(Object key) {
		Object found = this.values.get(key);
		if (found == null && this.call != null) {
			this.call.began = Math.min(this.call.began, EarlierReads.stamp(this.freshness));
		}
		else if (found == null) {
			Misses.add(this.values, key, EarlierReads.stamp(this.freshness));
		}
		return found;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper found = get(key);
		return (found != null) ? CompletableFuture.completedFuture(found) : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		try {
			return (T) fromStoreValue(load(key, () -> toStoreValue(loader.call())));
		}
		catch (CompletionException ex) {
			throw new ValueRetrievalException(key, loader, ex.getCause());
		}
	}

	/**
	 * Returns the stored form of a value, which is loaded after a miss.
	 * @throws CompletionException with the exception of the loader
	 */
	@Nullable Object load(Object key, Callable<@Nullable Object> loader) {
		Object found = this.values.get(key);
		try {
			return (found != null) ? found
					: this.values.load(key, EarlierReads.stamp(this.freshness), () -> call(loader)).join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw ex;
		}
	}

	private static CompletableFuture<@Nullable Object> call(Callable<@Nullable Object> loader) {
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
		return (CompletableFuture<T>) loadLater(key, () -> loader.get().thenApply(this::toStoreValue))
			.thenApply(this::fromStoreValue);
	}

	/** Same as {@link #load}, without blocking. */
	CompletableFuture<@Nullable Object> loadLater(Object key, Supplier<CompletableFuture<@Nullable Object>> loader) {
		Object found = this.values.get(key);
		return (found != null) ? CompletableFuture.completedFuture(found)
				: this.values.load(key, EarlierReads.stamp(this.freshness), loader);
	}

	/** Is atomic within this instance. */
	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return toValueWrapper(storeIfAbsent(key, toStoreValue(value)));
	}

	@Nullable Object storeIfAbsent(Object key, Object stored) {
		Miss miss = Misses.remove(this.values, key);
		Object found = this.values.get(key);
		if (found != null) {
			return found;
		}
		long digest = digestOf(stored);
		found = this.values.putIfAbsent(key, stored, (miss != null) ? miss.stamp() : this.freshness.stamp(), digest);
		if (found == null) {
			announce(key, digest);
		}
		return found;
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Object stored = toStoreValue(value);
		if (this.call != null && this.call.loads) {
			this.values.put(key, stored, this.call.began);
		}
		else if (this.call != null) {
			update(key, stored, this.call.began);
		}
		else {
			putWithoutView(key, stored);
		}
	}

	private void putWithoutView(Object key, Object stored) {
		Miss miss = Misses.remove(this.values, key);
		Optional<String> interceptor = callingInterceptor();
		if (interceptor.isEmpty()) {
			putByHand(key, stored, miss);
		}
		else if (!interceptor.get().endsWith(".CacheResultInterceptor")) {
			warnOnce("is used through a wrapper, which hides whether a value was loaded or changed."
					+ " So each put evicts instead. Remove the wrapper, or use 'sync = true'");
			evict(key);
		}
		else if (miss != null && !TransactionEvictions.mayWrite()) {
			// JCache's @CacheResult puts what it has loaded after its own miss.
			this.values.put(key, stored, miss.stamp());
		}
		else {
			putByHand(key, stored, miss);
		}
	}

	/** After a miss, the value may be loaded or changed, so its digest decides. */
	private void putByHand(Object key, Object stored, @Nullable Miss miss) {
		if (miss == null) {
			warnOnce("got a put without a miss. That evicts the key at the other instances, and during the start also"
					+ " here, so readers must be able to load the value. To fill the cache in advance, call"
					+ " get(key, loader) in an ApplicationRunner. See docs/guides/caches.md");
			update(key, stored);
		}
		else if (TransactionEvictions.mayWrite()) {
			update(key, stored, miss.stamp());
		}
		else {
			long digest = digestOf(stored);
			this.values.put(key, stored, miss.stamp(), digest);
			announce(key, digest);
		}
	}

	/** Puts the result of a future. The thread that completes it does not wait. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void putLater(Object key, CompletableFuture<?> future) {
		this.freshness.reading();
		Miss miss = Objects.requireNonNullElseGet(Misses.remove(this.values, key),
				() -> new Miss(EarlierReads.stamp(this.freshness), System.nanoTime()));
		Object known = valueOf(future);
		if (known != null) {
			putByHand(key, known, miss);
			return;
		}
		this.values.remove(key);
		// Readers share the future as a load. The put follows, so that its stamp stays.
		this.values.load(key, miss.stamp(), () -> future.thenApply((value) -> value))
			.handle((value, failure) -> future)
			.thenCompose((ended) -> ended)
			.whenComplete((value, failure) -> {
				// Without a result, the digest is one that no stored value has.
				long digest = digestOf((value != null) ? value : UUID.randomUUID());
				if (value != null) {
					this.values.put(key, value, miss.stamp(), digest);
				}
				this.evictions.get().startAnnouncing(this.freshness.puts().of(this.values.id(key), digest));
			});
	}

	/** Returns the result of a future, if it has one by now. */
	static @Nullable Object valueOf(CompletableFuture<?> future) {
		return (future.isDone() && !future.isCompletedExceptionally()) ? future.join() : null;
	}

	private long digestOf(Object stored) {
		return ValueDigest.of(stored,
				(reason) -> warnOnce("can't compare a value, so each put of it evicts the key at the other instances."
						+ " Load it with get(key, loader) instead. The reason: "
						+ Objects.toString(reason.getMessage(), reason.toString())));
	}

	private void announce(Object key, long digest) {
		List<Put> puts = this.freshness.puts().of(this.values.id(key), digest);
		if (TransactionEvictions.isInTransaction()) {
			TransactionEvictions.add(this.evictions.get(), puts);
		}
		else {
			Batch.add(this.evictions.get(), puts);
		}
	}

	/** Changes many keys, and waits for the other instances only once. */
	void together(Runnable changes) {
		Batch.run(this.evictions.get(), changes);
	}

	/** Returns the class that puts the result of an annotated method, if one does. */
	private static Optional<String> callingInterceptor() {
		return STACK.walk((frames) -> frames.dropWhile((frame) -> !putsAResult(frame)).skip(1).findFirst())
			.map(StackWalker.StackFrame::getClassName);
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

	/** Reports a use that the start can't see, and that differs from a local cache. */
	void warnOnce(String use) {
		if (this.warnings.add(use)) {
			logger.warn("Cache {} {}", LogLines.escape(this.name), LogLines.escape(use));
		}
	}

	void update(Object key, Object stored) {
		update(key, stored, EarlierReads.stamp(this.freshness));
	}

	/** Of concurrent updates, it is not known which was last, so none keeps its value. */
	private void update(Object key, Object stored, long began) {
		KeyId id = this.values.id(key);
		int slot = id.slot();
		this.values.outdate(key);
		evictEverywhere(slot, (index) -> {
			if (this.freshness.puts().spare(id, ValueDigest.NONE, began)
					&& this.freshness.isOnlyEviction(slot, index, began)
					&& this.freshness.isFresh(Slots.ofCache(this.name), began)) {
				this.values.put(key, stored, index + 1);
			}
		}, (errors, ex) -> errors.handleCachePutError(ex, this, key, fromStoreValue(stored)));
		this.values.putInTransaction(key, stored, began);
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean present = this.values.remove(key);
		evictEverywhere(Slots.ofKey(this.name, key), (index) -> {
		}, (errors, ex) -> errors.handleCacheEvictError(ex, this, key));
		return present;
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		boolean present = this.values.clear();
		evictEverywhere(Slots.ofCache(this.name), (index) -> {
		}, (errors, ex) -> errors.handleCacheClearError(ex, this));
		return present;
	}

	/**
	 * Evicts a slot at once, or when the current transaction or annotated call has ended.
	 * @param update gets the index of the eviction, unless it is rolled back or overtaken
	 * @param failed reports a failure that can't be thrown to Spring's interceptor
	 */
	private void evictEverywhere(int slot, Consumer<Long> update,
			BiConsumer<CacheErrorHandler, RuntimeException> failed) {
		Evictions cluster = this.evictions.get();
		if (TransactionEvictions.isInTransaction()) {
			TransactionEvictions.add(cluster, slot, update);
		}
		else if (this.call != null) {
			this.call.sender.accept(new Eviction(cluster, slot, update, failed));
		}
		else {
			Batch.add(new Eviction(cluster, slot, update, failed));
		}
	}

	private static final class Call {

		private final boolean loads;

		private final Consumer<Eviction> sender;

		private volatile long began;

		Call(long began, boolean loads, Consumer<Eviction> sender) {
			this.began = began;
			this.loads = loads;
			this.sender = sender;
		}

	}

}
