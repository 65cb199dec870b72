package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.omnipaxos.cache.CallEvictions.Eviction;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ReflectionUtils;

/**
 * Gives each annotated call its own view of a cache. Spring resolves the caches before it
 * calls the method, and names the annotation.
 */
record CallViews(CacheResolver standard, NamedResolvers named, ClusterCaches shared) implements CacheResolver {

	@Override
	public Collection<? extends Cache> resolveCaches(CacheOperationInvocationContext<?> call) {
		UnaryOperator<ClusterCache> views = viewsFor(call);
		CacheResolver resolver = this.named.resolverOf(call.getOperation(), this.standard);
		Cache only = onlyCache(resolver, call.getOperation().getCacheNames());
		if (only != null) {
			return List.of(view(only, views));
		}
		return resolver.resolveCaches(call).stream().map((cache) -> view(cache, views)).toList();
	}

	private static UnaryOperator<ClusterCache> viewsFor(CacheOperationInvocationContext<?> call) {
		if (call.getOperation() instanceof CacheableOperation) {
			return ClusterCache::loadingView;
		}
		CallEvictions evictions = CallEvictions.of(call);
		boolean early = call.getOperation() instanceof CacheEvictOperation evict && evict.isBeforeInvocation();
		return (cache) -> cache
			.changingView((evictions != null) ? (eviction) -> evictions.add(eviction, early) : Eviction::send);
	}

	/** Creates the caches that the annotations of a class name. */
	void createCachesOf(Class<?> type) {
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
			this.named.forEachOperation(method, type, (operation) -> {
				if (this.named.resolverOf(operation, this.standard) instanceof SimpleCacheResolver resolver) {
					operation.getCacheNames().forEach(resolver.getCacheManager()::getCache);
				}
			});
		}
	}

	/** Spares the usual call the lists of the general case. */
	private static @Nullable Cache onlyCache(CacheResolver resolver, Set<String> names) {
		return (names.size() == 1 && resolver.getClass() == SimpleCacheResolver.class)
				? ((SimpleCacheResolver) resolver).getCacheManager().getCache(names.iterator().next()) : null;
	}

	private Cache view(Cache cache, UnaryOperator<ClusterCache> views) {
		ClusterCache cluster = ClusterCaches.behind(cache);
		if (cluster != null) {
			return views.apply(cluster);
		}
		if (cache.getClass() == TransactionAwareCacheDecorator.class || cache instanceof PassingDecorator) {
			return new TransactionAwareCacheDecorator(
					view(((TransactionAwareCacheDecorator) cache).getTargetCache(), views));
		}
		this.shared.warnIfLocal(cache);
		return cache;
	}

}
