package io.omnipaxos.cache;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Policy;

import org.springframework.cache.caffeine.CaffeineCacheManager;

/**
 * Spring's manager for Caffeine, so that its customizers and metrics apply, with caches
 * whose evictions hold on all instances.
 */
final class ClusterCacheManager extends CaffeineCacheManager {

	private final Evictions evictions;

	ClusterCacheManager(Evictions evictions) {
		this.evictions = evictions;
	}

	@Override
	protected ClusterCache adaptCaffeineCache(String name, Cache<Object, Object> cache) {
		Policy<Object, Object> policy = cache.policy();
		if (cache instanceof LoadingCache) {
			throw unsupported("a CacheLoader");
		}
		if (policy.expireVariably().isPresent() || policy.eviction().filter(Policy.Eviction::isWeighted).isPresent()) {
			throw unsupported("an Expiry or a Weigher");
		}
		return new ClusterCache(name, cache, isAllowNullValues(), this.evictions);
	}

	/** The caches support futures either way. */
	@Override
	protected ClusterCache adaptCaffeineCache(String name, AsyncCache<Object, Object> cache) {
		return adaptCaffeineCache(name, cache.synchronous());
	}

	static IllegalStateException unsupported(String feature) {
		return new IllegalStateException(("Caches whose evictions hold on all instances can't have %s. Remove that,"
				+ " or set 'omnipaxos.cache.enabled=false' for caches that are local")
			.formatted(feature));
	}

	void removeEvicted() {
		for (String name : getCacheNames()) {
			if (getCache(name) instanceof ClusterCache cache) {
				cache.removeEvicted();
			}
		}
	}

}
