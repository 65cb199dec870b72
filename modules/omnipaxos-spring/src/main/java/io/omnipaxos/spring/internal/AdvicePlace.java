package io.omnipaxos.spring.internal;

import java.util.Collection;

import org.aopalliance.aop.Advice;

import org.springframework.aop.aspectj.AspectJAfterThrowingAdvice;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.dao.support.PersistenceExceptionTranslationInterceptor;
import org.springframework.validation.beanvalidation.MethodValidationInterceptor;

/**
 * Where advice has to run, relative to the transaction of its method. Each constant
 * demands more than the previous one.
 */
public enum AdvicePlace {

	/** It only checks arguments, or reacts to an exception that it can't swallow. */
	ANYWHERE,

	/** It evicts from caches, which others may fill with old rows until the commit. */
	AFTER_COMMIT,

	/**
	 * It may select a tenant, hold a lock, or retry. That includes all unknown advice.
	 */
	AROUND;

	static AdvicePlace of(Advice advice, AnnotatedMethod found) {
		if (advice instanceof PersistenceExceptionTranslationInterceptor
				|| advice instanceof MethodValidationInterceptor || advice instanceof AspectJAfterThrowingAdvice) {
			return ANYWHERE;
		}
		return (advice instanceof CacheInterceptor caching && onlyEvicts(caching, found)) ? AFTER_COMMIT : AROUND;
	}

	private static boolean onlyEvicts(CacheInterceptor caching, AnnotatedMethod found) {
		CacheOperationSource source = caching.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null)
				? source.getCacheOperations(found.method(), found.type()) : null;
		return operations != null && operations.stream().allMatch(CacheEvictOperation.class::isInstance);
	}

}
