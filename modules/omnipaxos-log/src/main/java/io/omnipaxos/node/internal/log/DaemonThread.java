package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Threads that do not keep the process alive. They also replace the JDK's common pool,
 * which the application may occupy: on two cores, it has a single thread.
 */
public final class DaemonThread {

	private DaemonThread() {
	}

	/** Creates a thread without starting it. */
	public static Thread of(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	/** Runs a task on a new thread that inherits no thread-locals, such as a tenant. */
	public static void run(Runnable task) {
		Thread thread = new Thread(null, task, "omnipaxos-task", 0, false);
		thread.setDaemon(true);
		thread.start();
	}

	/** Returns an executor that runs each task on a new thread, after a delay. */
	public static Executor after(long delay, TimeUnit unit) {
		return CompletableFuture.delayedExecutor(delay, unit, DaemonThread::run);
	}

}
