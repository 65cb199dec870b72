package io.omnipaxos.cache;

import java.util.Optional;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Policy;
import org.jspecify.annotations.Nullable;

/** Keeps the values in Caffeine. */
record LocalCaffeine(Cache<Object, Object> cache) implements LocalCache {

	@Override
	public @Nullable Object get(Object key) {
		return this.cache.getIfPresent(key);
	}

	@Override
	public @Nullable Object peek(Object key) {
		return this.cache.policy().getIfPresentQuietly(key);
	}

	@Override
	public boolean contains(Object key) {
		return this.cache.asMap().containsKey(key);
	}

	@Override
	public void put(Object key, Object value) {
		this.cache.put(key, value);
	}

	@Override
	public boolean remove(Object key) {
		return this.cache.asMap().remove(key) != null;
	}

	@Override
	public void clear() {
		this.cache.invalidateAll();
	}

	@Override
	public boolean isUnlimited() {
		Policy<Object, Object> policy = this.cache.policy();
		return Stream
			.of(policy.eviction(), policy.expireAfterWrite(), policy.expireAfterAccess(), policy.expireVariably())
			.allMatch(Optional::isEmpty);
	}

}
