package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.util.ClassUtils;

/** Connects Spring's interceptor to the shared caches, and checks these at the start. */
final class CacheSetup implements InitializingBean, SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(CacheSetup.class);

	private final ConfigurableListableBeanFactory beans;

	private final ClusterCaches caches;

	CacheSetup(ConfigurableListableBeanFactory beans, ClusterCaches caches) {
		this.beans = beans;
		this.caches = caches;
	}

	/** Not a post-processor: the interceptor is created before those. */
	@Override
	public void afterPropertiesSet() {
		for (CacheAspectSupport aspect : this.beans.getBeanProvider(CacheAspectSupport.class)) {
			CacheResolver standard = Objects.requireNonNullElseGet(aspect.getCacheResolver(),
					() -> new SimpleCacheResolver(this.beans.getBean(CacheManager.class)));
			if (standard instanceof AbstractCacheResolver resolver
					&& resolver.getClass() == SimpleCacheResolver.class) {
				// The manager of a CachingConfigurer need not be a bean.
				resolver.setCacheManager(this.caches.share(resolver.getCacheManager()));
			}
			NamedResolvers named = new NamedResolvers(Objects.requireNonNull(aspect.getCacheOperationSource()),
					this.beans);
			aspect.setCacheOperationSource(named);
			aspect.setCacheResolver(new CallViews(standard, named, this.caches));
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		Map<String, CacheManager> managers = this.beans.getBeansOfType(CacheManager.class);
		Evictions evictions = this.beans.getBean(Evictions.class);
		if (this.caches.managers().isEmpty()) {
			logger.warn("The cache starter does nothing, because it can't share the evictions of the cache managers {}."
					+ " Remove these beans and 'spring.cache.type', or the starter", managers.keySet());
			evictions.takeNoLease();
			return;
		}
		this.beans.getBeanProvider(CacheAspectSupport.class).forEach(this::createAnnotatedCaches);
		evictions.every(Duration.ofMinutes(1), this.caches::sweep);
		warnOfUnlimitedCaches();
		warnOfInjectedCaches();
		warnOfSecondLevelCache();
	}

	/** An instance can only clear the caches that it knows, as the actuator does. */
	private void createAnnotatedCaches(CacheAspectSupport aspect) {
		if (!(aspect.getCacheResolver() instanceof CallViews views)) {
			return;
		}
		for (String bean : this.beans.getBeanDefinitionNames()) {
			// A lazy bean has no proxy yet, and a repository's type is its interface.
			Class<?> type = this.beans.getType(bean, false);
			try {
				if (type != null) {
					views.createCachesOf(ClassUtils.getUserClass(type));
				}
			}
			catch (IllegalStateException | LinkageError ex) {
				// Spring reports this if the bean is ever created.
				logger.debug("The cache annotations of the bean '{}' can't be read", bean, ex);
			}
		}
	}

	/** Only the cache that a manager returns is shared, and not the bean behind it. */
	private void warnOfInjectedCaches() {
		for (String bean : this.beans.getBeanNamesForType(Cache.class, false, false)) {
			List<String> users = Stream.of(this.beans.getDependentBeans(bean))
				.filter((user) -> !this.beans.containsBean(user) || !this.beans.isTypeMatch(user, CacheManager.class))
				.toList();
			if (!users.isEmpty() && ClusterCaches.isLocal(this.beans.getBean(bean, Cache.class))) {
				logger.warn("The beans {} use the cache bean '{}' directly, so their evictions do not reach other"
						+ " instances. Get the cache from a CacheManager instead", users, bean);
			}
		}
	}

	private void warnOfUnlimitedCaches() {
		List<String> names = this.caches.all()
			.filter((cache) -> cache.values().isUnlimited())
			.map(Cache::getName)
			.sorted()
			.toList();
		boolean later = this.caches.managers()
			.stream()
			.anyMatch((manager) -> manager instanceof ClusterCacheManager own && own.getCacheNames().isEmpty()
					&& own.createsUnlimitedCaches());
		if (!names.isEmpty() || later) {
			logger.warn(
					"The caches{} have no expiry and no maximum size. They can fill the heap, and keep an old value"
							+ " after a crash. Set both in your cache manager or, without one, as in"
							+ " 'spring.cache.caffeine.spec=maximumSize=10000,expireAfterWrite=10m'",
					names.isEmpty() ? "" : " " + names);
		}
	}

	private void warnOfSecondLevelCache() {
		List<String> regions = ClassUtils.isPresent("org.hibernate.SessionFactory", getClass().getClassLoader())
				? SecondLevelCaches.regions(this.beans) : List.of();
		if (!regions.isEmpty()) {
			logger.warn("Hibernate's second-level cache for {} does not use Spring's caches. Unless its provider is a"
					+ " cluster, other instances keep old entities. Set"
					+ " 'spring.jpa.properties.hibernate.cache.use_second_level_cache=false'", regions);
		}
	}

}
