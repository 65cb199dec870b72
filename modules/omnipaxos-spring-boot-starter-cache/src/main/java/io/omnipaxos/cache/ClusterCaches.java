package io.omnipaxos.cache;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.LoadingCache;
import io.omnipaxos.support.internal.text.LogLines;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.util.function.SingletonSupplier;

/**
 * Makes the evictions of local caches hold on all instances. Managers and caches keep
 * their classes, because applications and Spring Boot's metrics rely on these.
 */
final class ClusterCaches {

	private static final Logger logger = LoggerFactory.getLogger(ClusterCaches.class);

	private static final String JCACHE = "org.springframework.cache.jcache.JCacheCache";

	private static final List<Class<?>> MANAGERS = List.of(CaffeineCacheManager.class, ConcurrentMapCacheManager.class,
			SimpleCacheManager.class, JCacheCacheManager.class, CompositeCacheManager.class,
			TransactionAwareCacheManagerProxy.class);

	private final Freshness freshness;

	private final Supplier<Evictions> evictions;

	private final List<CacheManager> managers = new CopyOnWriteArrayList<>();

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	ClusterCaches(Freshness freshness, Supplier<Evictions> evictions) {
		this.freshness = freshness;
		this.evictions = SingletonSupplier.of(evictions);
	}

	/** Returns what is behind a shared cache, or {@code null} for any other. */
	static @Nullable ClusterCache behind(@Nullable Cache cache) {
		if (cache instanceof ClusterCaffeineCache caffeine) {
			return caffeine.cluster();
		}
		if (cache instanceof ConcurrentMapCache simple && simple.getNativeCache() instanceof ClusterMap map) {
			return map.cache();
		}
		return (cache instanceof ClusterJCache jcache) ? jcache.cluster() : null;
	}

	/** Returns the managers whose caches are shared. */
	List<CacheManager> managers() {
		return this.managers;
	}

	/** Returns the manager itself if its caches are shared already, or can't be. */
	CacheManager share(CacheManager manager) {
		boolean own = manager instanceof ClusterCacheManager;
		boolean mayProxy = !Modifier.isFinal(manager.getClass().getModifiers())
				&& MANAGERS.stream().anyMatch((type) -> type.isInstance(manager));
		if (this.managers.contains(manager) || !(own || mayProxy)) {
			return manager;
		}
		CacheManager shared = own ? manager : proxy(manager);
		this.managers.add(shared);
		return shared;
	}

	private CacheManager proxy(CacheManager manager) {
		ProxyFactory proxy = new ProxyFactory(manager);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice(new SharedManager(manager));
		return (CacheManager) proxy.getProxy(manager.getClass().getClassLoader());
	}

	/** Returns the cache itself if it is shared already, or can't be. */
	Cache share(Cache cache) {
		Class<?> type = cache.getClass();
		if (type == TransactionAwareCacheDecorator.class) {
			Cache target = share(((TransactionAwareCacheDecorator) cache).getTargetCache());
			return (behind(target) != null) ? new PassingDecorator(target) : new TransactionAwareCacheDecorator(target);
		}
		if (type == CaffeineCache.class && cache instanceof CaffeineCache caffeine
				&& !(cache.getNativeCache() instanceof LoadingCache)) {
			return new ClusterCaffeineCache(create(caffeine, new LocalCaffeine(caffeine.getNativeCache())),
					caffeine.getNativeCache());
		}
		if (type == ConcurrentMapCache.class && cache instanceof ConcurrentMapCache simple && !simple.isStoreByValue()
				&& behind(cache) == null) {
			ClusterCache cluster = create(simple, new LocalCache.OfMap(simple.getNativeCache()));
			return new ConcurrentMapCache(cache.getName(), new ClusterMap(cluster), simple.isAllowNullValues());
		}
		Cache shared = type.getName().equals(JCACHE) ? ClusterJCache.share((AbstractValueAdaptingCache) cache, this)
				: cache;
		warnIfLocal(shared);
		return shared;
	}

	ClusterCache create(AbstractValueAdaptingCache cache, LocalCache local) {
		return new ClusterCache(cache.getName(), local, cache.isAllowNullValues(), this.freshness, this.evictions);
	}

	/** Returns whether the evictions of a cache are known to stay in this instance. */
	static boolean isLocal(Cache cache) {
		boolean local = cache instanceof CaffeineCache || cache instanceof ConcurrentMapCache
				|| (cache instanceof JCacheCache
						&& NoLocalJCacheCondition.isLocal(cache.getNativeCache().getClass().getName()));
		return local && behind(cache) == null;
	}

	void warnIfLocal(Cache cache) {
		if (isLocal(cache) && this.reported.add(cache.getName())) {
			logger
				.warn("Evictions of the cache '{}' do not reach other instances. For that, it must be a plain cache of"
						+ " a manager bean, without a loader. See docs/guides/caches.md", cache.getName());
		}
	}

	/** Returns the shared caches that exist. */
	Stream<ClusterCache> all() {
		return this.managers.stream()
			.flatMap((manager) -> manager.getCacheNames().stream().map(manager::getCache))
			.map((cache) -> (cache instanceof TransactionAwareCacheDecorator aware) ? aware.getTargetCache() : cache)
			.flatMap((cache) -> Stream.ofNullable(behind(cache)))
			.distinct();
	}

	/** Frees the memory of values that other instances have evicted. */
	void sweep() {
		try {
			all().forEach((cache) -> cache.values().sweep());
		}
		catch (RuntimeException ex) {
			logger.warn("Values that other instances have evicted were not freed. This is tried again",
					LogLines.escape(ex));
		}
	}

	/** Answers for a manager of the application, which may replace its caches. */
	private final class SharedManager implements MethodInterceptor {

		private final CacheManager manager;

		private final Map<String, Shared> caches = new ConcurrentHashMap<>();

		SharedManager(CacheManager manager) {
			this.manager = manager;
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			String method = invocation.getMethod().getName();
			if (method.equals("resetCaches")) {
				this.manager.getCacheNames()
					.stream()
					.map(this.manager::getCache)
					.filter(Objects::nonNull)
					.forEach((cache) -> shared(cache).clear());
			}
			if (method.equals("removeCache") && invocation.getArguments()[0] instanceof String name) {
				Optional.ofNullable(this.manager.getCache(name)).map(this::shared).ifPresent(Cache::clear);
			}
			Object result = invocation.proceed();
			if (method.equals("resetCaches") || method.equals("removeCache")) {
				this.caches.keySet().retainAll(this.manager.getCacheNames());
			}
			return (method.equals("getCache") && result instanceof Cache cache) ? shared(cache) : result;
		}

		/** Compares native caches, as a manager may decorate a cache for each call. */
		@SuppressWarnings("ReferenceEquality")
		private Cache shared(Cache cache) {
			Object local = cache.getNativeCache();
			Shared known = this.caches.get(cache.getName());
			if (known == null || known.local() != local) {
				known = this.caches.compute(cache.getName(),
						(name, old) -> (old != null && old.local() == local) ? old : new Shared(local, share(cache)));
			}
			return known.cache();
		}

	}

	private record Shared(Object local, Cache cache) {
	}

}
