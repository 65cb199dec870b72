package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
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
		boolean loads = call.getOperation() instanceof CacheableOperation;
		DelayedResult result = loads ? null : DelayedResult.of(call.getMethod());
		CacheResolver resolver = this.named.resolverOf(call.getOperation(), this.standard);
		Cache only = onlyCache(resolver, call.getOperation().getCacheNames());
		if (only != null) {
			return List.of(view(only, loads, result));
		}
		return resolver.resolveCaches(call).stream().map((cache) -> view(cache, loads, result)).toList();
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

	private Cache view(Cache cache, boolean loads, @Nullable DelayedResult result) {
		ClusterCache cluster = ClusterCaches.behind(cache);
		if (cluster != null) {
			return cluster.view(loads, result);
		}
		if (cache.getClass() == TransactionAwareCacheDecorator.class) {
			return new TransactionAwareCacheDecorator(
					view(((TransactionAwareCacheDecorator) cache).getTargetCache(), loads, result));
		}
		this.shared.warnIfLocal(cache);
		return cache;
	}

}
