package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.util.StringUtils;

/**
 * Spring bypasses its standard resolver, and so {@link CallViews}, for an annotation that
 * names a manager or a resolver. This gives Spring the operation without that name, and
 * resolves it instead.
 */
final class NamedResolvers implements CacheOperationSource {

	private final CacheOperationSource source;

	private final BeanFactory beans;

	/** Operations compare by their description, which includes the method. */
	private final Map<CacheOperation, CacheOperation> unnamed = new ConcurrentHashMap<>();

	private final Map<Object, CacheResolver> resolvers = new ConcurrentHashMap<>();

	NamedResolvers(CacheOperationSource source, BeanFactory beans) {
		this.source = source;
		this.beans = beans;
	}

	@Override
	public boolean isCandidateClass(Class<?> type) {
		return this.source.isCandidateClass(type);
	}

	@Override
	public @Nullable Collection<CacheOperation> getCacheOperations(Method method, @Nullable Class<?> type) {
		Collection<CacheOperation> operations = this.source.getCacheOperations(method, type);
		if (operations != null) {
			for (CacheOperation operation : operations) {
				if (namesABean(operation)) {
					return operations.stream().map(this::withoutName).toList();
				}
			}
		}
		return operations;
	}

	/**
	 * Skips an annotation that names a missing bean, which only fails when it is used.
	 */
	void forEachOperation(Method method, Class<?> type, Consumer<CacheOperation> action) {
		Stream.ofNullable(this.source.getCacheOperations(method, type))
			.flatMap(Collection::stream)
			.filter((operation) -> !namesABean(operation)
					|| this.beans.containsBean(operation.getCacheResolver() + operation.getCacheManager()))
			.map(this::withoutName)
			.forEach(action);
	}

	CacheResolver resolverOf(Object operation, CacheResolver standard) {
		return this.resolvers.isEmpty() ? standard : this.resolvers.getOrDefault(operation, standard);
	}

	private static boolean namesABean(CacheOperation operation) {
		return StringUtils.hasText(operation.getCacheResolver()) || StringUtils.hasText(operation.getCacheManager());
	}

	private CacheOperation withoutName(CacheOperation operation) {
		CacheOperation known = namesABean(operation) ? this.unnamed.get(operation) : operation;
		if (known != null) {
			return known;
		}
		CacheOperation copy = copy(operation);
		this.resolvers.put(copy,
				StringUtils.hasText(operation.getCacheResolver())
						? BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans, CacheResolver.class,
								operation.getCacheResolver())
						: new SimpleCacheResolver(BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans,
								CacheManager.class, operation.getCacheManager())));
		this.unnamed.put(operation, copy);
		return copy;
	}

	/** The copy has the whole description as its name, so that it equals no other. */
	private static CacheOperation copy(CacheOperation operation) {
		CacheOperation.Builder copy = builderOfItsKind(operation);
		copy.setName(operation.toString());
		copy.setCacheNames(operation.getCacheNames().toArray(String[]::new));
		copy.setKey(operation.getKey());
		copy.setKeyGenerator(operation.getKeyGenerator());
		copy.setCondition(operation.getCondition());
		return copy.build();
	}

	private static CacheOperation.Builder builderOfItsKind(CacheOperation operation) {
		if (operation instanceof CacheableOperation cacheable) {
			CacheableOperation.Builder copy = new CacheableOperation.Builder();
			copy.setUnless(Objects.requireNonNullElse(cacheable.getUnless(), ""));
			copy.setSync(cacheable.isSync());
			return copy;
		}
		if (operation instanceof CacheEvictOperation evict) {
			CacheEvictOperation.Builder copy = new CacheEvictOperation.Builder();
			copy.setCacheWide(evict.isCacheWide());
			copy.setBeforeInvocation(evict.isBeforeInvocation());
			return copy;
		}
		CachePutOperation.Builder copy = new CachePutOperation.Builder();
		copy.setUnless(Objects.requireNonNullElse(((CachePutOperation) operation).getUnless(), ""));
		return copy;
	}

}
