package io.omnipaxos.spring.event;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import io.omnipaxos.spring.internal.AdvicePlace;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.OuterAdvice;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * A method of a projection.
 *
 * @param advice the advice around its transaction, if it has any
 */
record ProjectionMethod(Object bean, Method method, @Nullable OuterAdvice advice) {

	static ProjectionMethod of(ConfigurableBeanFactory beans, Object bean, AnnotatedMethod found) {
		return new ProjectionMethod(bean, found.callableOn(bean), OuterAdvice.of(beans, bean, found).orElse(null));
	}

	boolean needsOwnTransaction() {
		return this.advice != null && this.advice.place() == AdvicePlace.AROUND;
	}

	/** Repeats the evictions of a call in a shared transaction, without the method. */
	void afterCommit(Object argument) {
		OuterAdvice outer = this.advice;
		if (outer != null && outer.place() == AdvicePlace.AFTER_COMMIT) {
			run(() -> outer.call(() -> call(argument), (skipped) -> null, UnaryOperator.identity()));
		}
	}

	/** Calls it in the current transaction. */
	@Nullable Object call(Object argument) {
		return (this.method.getParameterCount() == 0) ? AnnotatedMethod.call(this.method, this.bean)
				: AnnotatedMethod.call(this.method, this.bean, argument);
	}

	/**
	 * Calls it in a transaction inside its advice, and returns what that returns.
	 * @param swallowed returns what to throw for a failure that the advice has swallowed
	 */
	boolean call(Object argument, Transaction transaction, UnaryOperator<Exception> swallowed) {
		OuterAdvice outer = this.advice;
		if (outer == null) {
			return transaction.run(() -> call(argument));
		}
		List<Boolean> moved = new ArrayList<>();
		run(() -> outer.call(() -> call(argument), (rest) -> {
			if (moved.isEmpty()) {
				moved.add(transaction.run(() -> run(rest)));
			}
			// Advice may proceed again, but the position only moves once.
			else if (moved.get(0)) {
				run(rest);
			}
			return null;
		}, swallowed));
		// Advice may also skip the method.
		return moved.isEmpty() ? transaction.run(() -> {
		}) : moved.get(0);
	}

	private static void run(Callable<@Nullable Object> code) {
		try {
			code.call();
		}
		catch (RuntimeException ex) {
			throw ex;
		}
		// An error would end the subscription, and there would be no further attempt.
		catch (Exception | Error ex) {
			throw new IllegalStateException(ex.toString(), ex);
		}
	}

	/** The transaction that moves the position. */
	@FunctionalInterface
	interface Transaction {

		/** Returns whether the position was unchanged. Otherwise, nothing was done. */
		boolean run(Runnable work);

	}

}
