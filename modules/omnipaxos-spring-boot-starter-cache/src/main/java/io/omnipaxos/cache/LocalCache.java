package io.omnipaxos.cache;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import org.jspecify.annotations.Nullable;

/**
 * The cache in which an instance keeps its values. It holds them as the application gave
 * them, so its expiry, weigher and listeners work as without the starter.
 */
interface LocalCache {

	/** Returns a value, and counts a hit or a miss. */
	@Nullable Object get(Object key);

	/** Returns a value without counting, if the cache can do that. */
	default @Nullable Object peek(Object key) {
		return contains(key) ? get(key) : null;
	}

	boolean contains(Object key);

	void put(Object key, Object value);

	boolean remove(Object key);

	void clear();

	/** Returns whether the cache is known to have neither an expiry nor a size. */
	boolean isUnlimited();

	/** The cache of Spring's simple manager. */
	record OfMap(ConcurrentMap<Object, Object> map) implements LocalCache {

		@Override
		public @Nullable Object get(Object key) {
			return this.map.get(key);
		}

		@Override
		public boolean contains(Object key) {
			return this.map.containsKey(key);
		}

		@Override
		public void put(Object key, Object value) {
			this.map.put(key, value);
		}

		@Override
		public boolean remove(Object key) {
			return this.map.remove(key) != null;
		}

		@Override
		public void clear() {
			this.map.clear();
		}

		@Override
		public boolean isUnlimited() {
			return this.map instanceof ConcurrentHashMap;
		}

	}

}
