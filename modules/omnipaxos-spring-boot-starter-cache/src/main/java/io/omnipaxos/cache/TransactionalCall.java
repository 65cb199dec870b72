package io.omnipaxos.cache;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A call of a {@code @Transactional} method, which waits for the evictions of its
 * transaction just before it returns. Spring has no callback after it has released the
 * connection, so this surrounds its interceptor.
 */
final class TransactionalCall {

	private static final ThreadLocal<@Nullable TransactionalCall> CURRENT = new ThreadLocal<>();

	private final Method method;

	private final List<Runnable> waits = new ArrayList<>(0);

	private TransactionalCall(Method method) {
		this.method = method;
	}

	/** Is the advice that must run outside of Spring's for transactions. */
	static @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		TransactionalCall outer = CURRENT.get();
		TransactionalCall call = new TransactionalCall(invocation.getMethod());
		CURRENT.set(call);
		try {
			return invocation.proceed();
		}
		finally {
			CURRENT.set(outer);
			call.waits.forEach(Runnable::run);
		}
	}

	/**
	 * Waits after the current transaction has released its connection, if an annotated
	 * method has begun it: Spring names it after that method. Otherwise, waits now.
	 */
	static void afterRelease(Runnable wait) {
		TransactionalCall call = CURRENT.get();
		String transaction = TransactionSynchronizationManager.getCurrentTransactionName();
		if (call != null && transaction != null && transaction.endsWith("." + call.method.getName())) {
			call.waits.add(wait);
		}
		else {
			wait.run();
		}
	}

}
