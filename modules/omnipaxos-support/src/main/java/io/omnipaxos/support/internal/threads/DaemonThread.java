package io.omnipaxos.support.internal.threads;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Threads that do not keep the process alive. They also replace the JDK's common pool,
 * which the application may occupy: on two cores, it has a single thread.
 */
public final class DaemonThread {

	/** Its threads end when they are idle, so that nothing has to stop it. */
	private static final Executor POOL = Pools.elastic(detached("omnipaxos-task"), Duration.ofSeconds(1));

	private DaemonThread() {
	}

	/** Creates a thread without starting it. */
	public static Thread of(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	/** Returns a factory of threads that inherit the thread-locals of their creator. */
	public static ThreadFactory named(String name) {
		return (task) -> of(task, name);
	}

	/** Returns a factory of threads that inherit no thread-locals, such as a tenant. */
	public static ThreadFactory detached(String name) {
		return (task) -> {
			Thread thread = new Thread(null, task, name, 0, false);
			thread.setDaemon(true);
			return thread;
		};
	}

	/** Runs a task at once, without the caller's thread-locals, such as a tenant. */
	public static void run(Runnable task) {
		POOL.execute(task);
	}

	/** Returns an executor that {@linkplain #run runs} each task after a delay. */
	public static Executor after(long delay, TimeUnit unit) {
		return CompletableFuture.delayedExecutor(delay, unit, DaemonThread::run);
	}

}
