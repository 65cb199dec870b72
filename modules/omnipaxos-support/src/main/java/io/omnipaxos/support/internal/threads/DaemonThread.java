package io.omnipaxos.support.internal.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads that do not keep the process alive. They also replace the JDK's common pool,
 * which the application may occupy: on two cores, it has a single thread.
 */
public final class DaemonThread {

	/** Its threads end when they are idle, so that nothing has to stop it. */
	private static final Executor POOL = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
			new SynchronousQueue<>(), DaemonThread::ofPool);

	private DaemonThread() {
	}

	/** Creates a thread without starting it. */
	public static Thread of(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	/** Runs a task at once, without the caller's thread-locals, such as a tenant. */
	public static void run(Runnable task) {
		POOL.execute(task);
	}

	private static Thread ofPool(Runnable task) {
		Thread thread = new Thread(null, task, "omnipaxos-task", 0, false);
		thread.setDaemon(true);
		return thread;
	}

	/** Returns an executor that {@linkplain #run runs} each task after a delay. */
	public static Executor after(long delay, TimeUnit unit) {
		return CompletableFuture.delayedExecutor(delay, unit, DaemonThread::run);
	}

}
