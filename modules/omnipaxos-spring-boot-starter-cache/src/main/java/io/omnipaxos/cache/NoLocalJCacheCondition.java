package io.omnipaxos.cache;

import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;

import javax.cache.CacheManager;
import javax.cache.configuration.Configuration;
import javax.cache.spi.CachingProvider;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Matches unless the application configures its caches in a JCache provider that keeps
 * them in the instance, such as Ehcache. Then Spring Boot creates that manager, as
 * without the starter, and its settings stay in effect.
 */
final class NoLocalJCacheCondition implements Condition {

	private static final List<String> LOCAL = List.of("org.ehcache.", "com.github.benmanes.caffeine.", "org.cache2k.");

	static boolean isLocal(String className) {
		return LOCAL.stream().anyMatch(className::startsWith);
	}

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Environment settings = context.getEnvironment();
		return settings.containsProperty("spring.cache.type") || settings.containsProperty("spring.cache.caffeine.spec")
				|| !ClassUtils.isPresent("javax.cache.Caching", context.getClassLoader())
				|| !JCache.isConfigured(context);
	}

	private static final class JCache {

		static boolean isConfigured(ConditionContext context) {
			Environment settings = context.getEnvironment();
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			String chosen = settings.getProperty("spring.cache.jcache.provider");
			List<String> providers = (chosen != null) ? List.of(chosen)
					: ServiceLoader.load(CachingProvider.class, context.getClassLoader())
						.stream()
						.map((provider) -> provider.type().getName())
						.toList();
			return providers.size() == 1 && isLocal(providers.get(0))
					&& (chosen != null || settings.containsProperty("spring.cache.jcache.config")
							|| Stream.of(JCacheManagerCustomizer.class, CacheManager.class, Configuration.class)
								.anyMatch((type) -> beans.getBeanNamesForType(type, true, false).length > 0));
		}

	}

}
