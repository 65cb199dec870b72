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

	private static final ScopedValue<TransactionalCall> CURRENT = ScopedValue.newInstance();

	private final Method method;

	private final List<Runnable> waits = new ArrayList<>(0);

	private TransactionalCall(Method method) {
		this.method = method;
	}

	/** Is the advice that must run outside of Spring's for transactions. */
	static @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		TransactionalCall call = new TransactionalCall(invocation.getMethod());
		try {
			return ScopedValue.where(CURRENT, call).call(invocation::proceed);
		}
		finally {
			call.waits.forEach(Runnable::run);
		}
	}

	/**
	 * Waits after the current transaction has released its connection, if an annotated
	 * method has begun it: Spring names it after that method. Otherwise, waits now.
	 */
	static void afterRelease(Runnable wait) {
		String transaction = TransactionSynchronizationManager.getCurrentTransactionName();
		if (CURRENT.isBound() && transaction != null && transaction.endsWith("." + CURRENT.get().method.getName())) {
			CURRENT.get().waits.add(wait);
		}
		else {
			wait.run();
		}
	}

}
