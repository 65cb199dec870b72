package io.omnipaxos.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The settings of the starter's own manager: those for Caffeine, or else the expiry that
 * the application had with Redis.
 */
final class CaffeineSettings {

	private static final Logger logger = LoggerFactory.getLogger(CaffeineSettings.class);

	private static final String REDIS_EXPIRY = "spring.cache.redis.time-to-live";

	/** A value whose eviction was lost in a crash is stale for at most this long. */
	private static final Duration USUAL_EXPIRY = Duration.ofMinutes(10);

	/** The limit is a number of values, for each cache. */
	private static final int USUAL_SIZE = 10_000;

	private static final List<String> OTHER_PROPERTIES = List.of(REDIS_EXPIRY, "spring.cache.redis.cache-null-values",
			"spring.cache.jcache.config", "spring.cache.jcache.provider", "spring.cache.ehcache.config",
			"spring.cache.infinispan.config", "spring.cache.couchbase.expiration", "spring.hazelcast.config");

	private static final List<String> OTHER_BEANS = List.of("org.springframework.cache.Cache",
			"org.springframework.data.redis.cache.RedisCacheConfiguration",
			"org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
			"org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer",
			"org.springframework.boot.cache.autoconfigure.Cache2kBuilderCustomizer",
			"org.springframework.boot.cache.autoconfigure.CouchbaseCacheManagerBuilderCustomizer",
			"javax.cache.configuration.Configuration", "com.hazelcast.config.Config");

	private CaffeineSettings() {
	}

	/** Has the same precedence as in Spring Boot, and warns of what has no effect. */
	static Caffeine<Object, Object> of(CacheProperties properties, ObjectProvider<CaffeineSpec> specs,
			ObjectProvider<Caffeine<Object, Object>> builders, ApplicationContext context) {
		String text = properties.getCaffeine().getSpec();
		CaffeineSpec spec = StringUtils.hasText(text) ? CaffeineSpec.parse(text) : specs.getIfAvailable();
		Caffeine<Object, Object> caffeine = (spec != null) ? Caffeine.from(spec) : builders.getIfAvailable();
		List<String> ignored = forOtherCaches(context);
		if (caffeine == null) {
			Duration expiry = properties.getRedis().getTimeToLive();
			if (expiry != null && expiry.toMillis() > 0) {
				logger.info("Cached values expire after {}, as '{}' says", expiry, REDIS_EXPIRY);
				ignored.remove(REDIS_EXPIRY);
			}
			else {
				expiry = USUAL_EXPIRY;
			}
			caffeine = Caffeine.newBuilder().maximumSize(USUAL_SIZE).expireAfterWrite(expiry);
		}
		if (!ignored.isEmpty()) {
			logger.warn("The cache starter keeps values in Caffeine, so these have no effect on Spring's caches: {}."
					+ " Move any expiry or size to 'spring.cache.caffeine.spec'", String.join(", ", ignored));
		}
		return caffeine;
	}

	private static List<String> forOtherCaches(ApplicationContext context) {
		Stream<String> beans = OTHER_BEANS.stream()
			.filter((type) -> ClassUtils.isPresent(type, context.getClassLoader()))
			.map((type) -> ClassUtils.resolveClassName(type, context.getClassLoader()))
			.flatMap((type) -> Stream.of(context.getBeanNamesForType(type, true, false)))
			.map("the bean '%s'"::formatted);
		return Stream.concat(OTHER_PROPERTIES.stream().filter(context.getEnvironment()::containsProperty), beans)
			.collect(Collectors.toCollection(ArrayList::new));
	}

}
