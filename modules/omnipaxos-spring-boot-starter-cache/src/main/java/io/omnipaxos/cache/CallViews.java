package io.omnipaxos.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/**
 * Gives each annotated call its own view of a cache. Spring resolves the caches before it
 * calls the method, and names the annotation.
 */
record CallViews(CacheResolver caches) implements CacheResolver {

	@Override
	public Collection<? extends Cache> resolveCaches(CacheOperationInvocationContext<?> call) {
		boolean loads = call.getOperation() instanceof CacheableOperation;
		ClusterCache only = onlyCache(call.getOperation().getCacheNames());
		if (only != null) {
			return List.of(only.view(loads));
		}
		Collection<? extends Cache> resolved = this.caches.resolveCaches(call);
		List<Cache> views = new ArrayList<>(resolved.size());
		for (Cache cache : resolved) {
			views.add((cache instanceof ClusterCache cluster) ? cluster.view(loads) : cache);
		}
		return views;
	}

	/** Spares the usual call the two lists of the general case. */
	private @Nullable ClusterCache onlyCache(Set<String> names) {
		if (names.size() == 1 && this.caches.getClass() == SimpleCacheResolver.class) {
			CacheManager manager = ((SimpleCacheResolver) this.caches).getCacheManager();
			return (manager.getCache(names.iterator().next()) instanceof ClusterCache cache) ? cache : null;
		}
		return null;
	}

}
