package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import io.omnipaxos.spring.internal.EvictingCall;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.Ordered;

/**
 * The evictions of one annotated call outside of a transaction, which are sent together
 * when it ends. Between two separate evictions, one cache could load its old value again
 * from the other. Thread-safe.
 */
final class CallEvictions {

	private static final ScopedValue<CallEvictions> CURRENT = ScopedValue.newInstance();

	private final MethodInvocation invocation;

	private final Supplier<CacheErrorHandler> errors;

	private final boolean asynchronous;

	/** The last eviction of each slot. */
	private final Map<Integer, Eviction> collected = new LinkedHashMap<>();

	/** A publisher evicts for each of its subscribers. */
	private final Set<CompletableFuture<?>> started = ConcurrentHashMap.newKeySet();

	private boolean ended;

	private CallEvictions(MethodInvocation invocation, Supplier<CacheErrorHandler> errors) {
		this.invocation = invocation;
		this.errors = errors;
		this.asynchronous = DelayedResult.isAsynchronous(invocation.getMethod());
	}

	/**
	 * Returns an advisor that directly surrounds Spring's for caches, so that the
	 * application's aspects find the caches evicted.
	 */
	static Advisor advisor(CacheOperationSource source, IntSupplier springsOrder, Supplier<CacheErrorHandler> errors) {
		MethodInterceptor advice = (invocation) -> new CallEvictions(invocation, errors).invoke();
		return new StaticMethodMatcherPointcutAdvisor(advice) {

			@Override
			public boolean matches(Method method, Class<?> type) {
				Collection<CacheOperation> operations = source.getCacheOperations(method, type);
				return operations != null && !operations.stream().allMatch(CacheableOperation.class::isInstance);
			}

			@Override
			public int getOrder() {
				return Math.max(springsOrder.getAsInt(), Ordered.HIGHEST_PRECEDENCE + 1) - 1;
			}

		};
	}

	/** Returns those of a call whose caches Spring is resolving, if it is advised. */
	@SuppressWarnings("ReferenceEquality")
	static @Nullable CallEvictions of(CacheOperationInvocationContext<?> call) {
		CallEvictions current = CURRENT.isBound() ? CURRENT.get() : null;
		return (current != null && current.invocation.getThis() == call.getTarget()
				&& BridgeMethodResolver.findBridgedMethod(current.invocation.getMethod()).equals(call.getMethod()))
						? current : null;
	}

	/**
	 * Adds an eviction.
	 * @param early whether it precedes the method, and so can't wait for the end
	 */
	void add(Eviction eviction, boolean early) {
		if (!early && collect(eviction)) {
			return;
		}
		if (this.asynchronous) {
			start(List.of(eviction));
		}
		else {
			eviction.send();
		}
	}

	private synchronized boolean collect(Eviction eviction) {
		if (!this.ended) {
			this.collected.put(eviction.slot(), eviction);
		}
		return !this.ended;
	}

	private synchronized List<Eviction> end() {
		List<Eviction> evictions = List.copyOf(this.collected.values());
		this.collected.clear();
		this.ended = true;
		return evictions;
	}

	private @Nullable Object invoke() throws Throwable {
		EvictingCall call = EvictingCall.begin(this.invocation.getMethod(), this.invocation.getThis());
		try (call) {
			return proceed();
		}
	}

	private @Nullable Object proceed() throws Throwable {
		boolean delayed = false;
		try {
			Object result = ScopedValue.where(CURRENT, this).call(this.invocation::proceed);
			delayed = this.asynchronous;
			return delayed ? DelayedResult.of(result, this::evicted) : result;
		}
		finally {
			if (!delayed) {
				send(end());
			}
		}
	}

	private void send(List<Eviction> evictions) {
		if (evictions.isEmpty()) {
			return;
		}
		try {
			long index = evictions.get(0).cluster().evictForCaller(slotsOf(evictions));
			evictions.forEach((eviction) -> eviction.update().accept(index));
		}
		catch (RuntimeException ex) {
			report(evictions, ex);
		}
	}

	private void start(List<Eviction> evictions) {
		if (evictions.isEmpty()) {
			return;
		}
		this.started.add(evictions.get(0)
			.cluster()
			.startForCaller(slotsOf(evictions))
			.thenAccept((index) -> evictions.forEach((eviction) -> eviction.update().accept(index)))
			.exceptionally((failure) -> {
				Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
				report(evictions, (cause instanceof RuntimeException ex) ? ex : new IllegalStateException(cause));
				return null;
			}));
	}

	/** Is synchronized, so that no subscriber overlooks what another is starting. */
	@SuppressWarnings("CollectionUndefinedEquality")
	private synchronized CompletableFuture<Void> evicted() {
		start(end());
		List<CompletableFuture<?>> all = List.copyOf(this.started);
		return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
			.whenComplete((done, failure) -> all.forEach(this.started::remove));
	}

	private void report(List<Eviction> evictions, RuntimeException failure) {
		evictions.forEach((eviction) -> eviction.failed().accept(this.errors.get(), failure));
	}

	private static List<Integer> slotsOf(List<Eviction> evictions) {
		return evictions.stream().map(Eviction::slot).toList();
	}

	/**
	 * The eviction of one slot.
	 *
	 * @param update gets the index of the eviction
	 * @param failed reports a failure that can't be thrown to Spring's interceptor
	 */
	record Eviction(Evictions cluster, int slot, Consumer<Long> update,
			BiConsumer<CacheErrorHandler, RuntimeException> failed) {

		/** Sends it alone, and waits. */
		void send() {
			this.update.accept(this.cluster.evictForCaller(List.of(this.slot)));
		}

	}

}
