package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;

/**
 * Delays the future or publisher that a method returns until its evictions hold. Spring
 * evicts on the thread that completes the result, which may be an event loop, and must
 * not wait there.
 */
final class DelayedResult {

	private static final boolean REACTOR = ClassUtils.isPresent("reactor.core.publisher.Flux",
			DelayedResult.class.getClassLoader());

	private static final ThreadLocal<@Nullable DelayedResult> CURRENT = new ThreadLocal<>();

	private final Supplier<CacheErrorHandler> errors;

	/** A publisher evicts for each of its subscribers. */
	private final Set<CompletableFuture<?>> evictions = ConcurrentHashMap.newKeySet();

	private DelayedResult(Supplier<CacheErrorHandler> errors) {
		this.errors = errors;
	}

	/** Returns an advisor that must run outside of Spring's for caches. */
	static DefaultPointcutAdvisor advisor(CacheOperationSource source, Supplier<CacheErrorHandler> errors) {
		MethodInterceptor advice = (invocation) -> new DelayedResult(errors).invoke(invocation);
		return new DefaultPointcutAdvisor(new StaticMethodMatcherPointcut() {

			@Override
			public boolean matches(Method method, Class<?> type) {
				Collection<CacheOperation> operations = isAsynchronous(method) ? source.getCacheOperations(method, type)
						: null;
				return operations != null && !operations.stream().allMatch(CacheableOperation.class::isInstance);
			}

		}, advice);
	}

	/** Returns that of a method whose caches Spring is resolving, if it has one. */
	static @Nullable DelayedResult of(Method method) {
		return isAsynchronous(method) ? CURRENT.get() : null;
	}

	private static boolean isAsynchronous(Method method) {
		Class<?> type = method.getReturnType();
		return Future.class.isAssignableFrom(type) || CompletionStage.class.isAssignableFrom(type)
				|| (REACTOR && (KotlinDetector.isSuspendingFunction(method) || Reactor.adapter(type) != null));
	}

	/** Adds an eviction, and what tells the application's handler of its failure. */
	void waitFor(CompletableFuture<Void> eviction, BiConsumer<CacheErrorHandler, RuntimeException> failed) {
		this.evictions.add(eviction.exceptionally((failure) -> {
			Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
			failed.accept(this.errors.get(),
					(cause instanceof RuntimeException ex) ? ex : new IllegalStateException(cause));
			return null;
		}));
	}

	private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		DelayedResult outer = CURRENT.get();
		CURRENT.set(this);
		try {
			return delay(invocation.proceed());
		}
		finally {
			CURRENT.set(outer);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object delay(@Nullable Object result) {
		if (result instanceof CompletableFuture<?> future) {
			return future.handle((value, failure) -> true)
				.thenCompose((ended) -> evicted())
				.thenCompose((done) -> future);
		}
		ReactiveAdapter adapter = (REACTOR && result != null) ? Reactor.adapter(result.getClass()) : null;
		if (adapter != null) {
			return Reactor.delay(adapter, result, this::evicted);
		}
		evicted().join();
		return result;
	}

	@SuppressWarnings("CollectionUndefinedEquality")
	private CompletableFuture<Void> evicted() {
		List<CompletableFuture<?>> started = List.copyOf(this.evictions);
		return CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new))
			.whenComplete((done, failure) -> started.forEach(this.evictions::remove));
	}

	private static final class Reactor {

		static @Nullable ReactiveAdapter adapter(Class<?> type) {
			return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
		}

		/** A single value waits. Of several, the end does, as Spring only evicts then. */
		static Object delay(ReactiveAdapter adapter, @Nullable Object result,
				Supplier<CompletableFuture<Void>> evicted) {
			Mono<Object> wait = Mono.fromFuture(evicted, true).then(Mono.empty());
			Flux<Object> values = Flux.from(adapter.toPublisher(result))
				.onErrorResume((ex) -> wait.then(Mono.error(ex)));
			return adapter.fromPublisher(adapter.isMultiValue() ? values.concatWith(wait)
					: values.singleOrEmpty().delayUntil((value) -> wait).switchIfEmpty(wait));
		}

	}

}
