package io.omnipaxos.spring.internal;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/**
 * A call of a method whose annotations change caches. If the method also begins a
 * transaction, Spring changes them only after the commit. The workflows of that
 * transaction wait for the end of the call, so that they read no old values. For one
 * thread.
 */
public final class EvictingCall implements AutoCloseable {

	private static final ThreadLocal<@Nullable EvictingCall> CURRENT = new ThreadLocal<>();

	private final @Nullable EvictingCall outer = CURRENT.get();

	private final Method method;

	private final @Nullable Object target;

	private final List<Runnable> waiting = new ArrayList<>();

	private boolean ended;

	private EvictingCall(Method method, @Nullable Object target) {
		this.method = method;
		this.target = target;
	}

	/** Begins one on this thread. Close it once its evictions were sent. */
	public static EvictingCall begin(Method method, @Nullable Object target) {
		EvictingCall call = new EvictingCall(method, target);
		CURRENT.set(call);
		return call;
	}

	/**
	 * Returns the call of this thread whose method has begun a transaction. Any other
	 * method may still wait for a job after the commit.
	 * @param transaction the name that Spring has given to the transaction
	 */
	public static Optional<EvictingCall> thatBegan(@Nullable String transaction) {
		for (EvictingCall call = CURRENT.get(); call != null; call = call.outer) {
			if (call.target != null
					&& ClassUtils.getQualifiedMethodName(call.method, AopUtils.getTargetClass(call.target))
						.equals(transaction)) {
				return Optional.of(call);
			}
		}
		return Optional.empty();
	}

	/**
	 * Runs a task once the call has ended. That is before the commit if the application
	 * has put the advice for transactions first.
	 */
	public void atEnd(Runnable task) {
		this.waiting.add(task);
		if (this.ended) {
			runTasks();
		}
	}

	/** Runs the tasks of this thread now, because its calls can't end without them. */
	public static void endWaits() {
		for (EvictingCall call = CURRENT.get(); call != null; call = call.outer) {
			call.runTasks();
		}
	}

	private void runTasks() {
		this.waiting.forEach(Runnable::run);
		this.waiting.clear();
	}

	@Override
	public void close() {
		CURRENT.set(this.outer);
		this.ended = true;
		runTasks();
	}

}
