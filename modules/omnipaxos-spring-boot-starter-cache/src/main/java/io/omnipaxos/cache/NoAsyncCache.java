package io.omnipaxos.cache;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Cache;

/**
 * Tells the callers of Spring's final {@code getAsyncCache()} what to use instead.
 * Without it, Spring would ask for a setting that does not help.
 */
record NoAsyncCache(Cache<Object, Object> synchronous) implements AsyncCache<Object, Object> {

	@Override
	public CompletableFuture<Object> getIfPresent(Object key) {
		throw refusal();
	}

	@Override
	public CompletableFuture<Object> get(Object key, Function<? super Object, ?> loader) {
		throw refusal();
	}

	@Override
	public CompletableFuture<Object> get(Object key,
			BiFunction<? super Object, ? super Executor, ? extends CompletableFuture<?>> loader) {
		throw refusal();
	}

	@Override
	public CompletableFuture<Map<Object, Object>> getAll(Iterable<?> keys,
			Function<? super Set<?>, ? extends Map<?, ?>> loader) {
		throw refusal();
	}

	@Override
	public CompletableFuture<Map<Object, Object>> getAll(Iterable<?> keys,
			BiFunction<? super Set<?>, ? super Executor, ? extends CompletableFuture<? extends Map<?, ?>>> loader) {
		throw refusal();
	}

	@Override
	public void put(Object key, CompletableFuture<?> value) {
		throw refusal();
	}

	@Override
	public ConcurrentMap<Object, CompletableFuture<Object>> asMap() {
		throw refusal();
	}

	private static UnsupportedOperationException refusal() {
		return new UnsupportedOperationException("Caches whose evictions hold on all instances have no AsyncCache."
				+ " Use Cache.retrieve or getNativeCache(), or set 'omnipaxos.cache.enabled=false' for local caches");
	}

}
