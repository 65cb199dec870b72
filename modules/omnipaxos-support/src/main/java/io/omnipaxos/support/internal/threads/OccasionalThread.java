package io.omnipaxos.support.internal.threads;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks one after the other, on a daemon thread that exists only while it is needed.
 * Thread-safe.
 */
public final class OccasionalThread {

	private static final Logger logger = LoggerFactory.getLogger(OccasionalThread.class);

	private final String name;

	private final ThreadPoolExecutor executor;

	public OccasionalThread(String name) {
		this(name, DaemonThread.named(name));
	}

	OccasionalThread(String name, ThreadFactory threads) {
		this.name = name;
		this.executor = Pools.limited(1, threads);
	}

	/**
	 * Runs a task.
	 * @return whether it will run: not after {@link #stop()}, nor if the system can't
	 * start a thread, which is logged
	 */
	public boolean run(Runnable task) {
		try {
			this.executor.execute(task);
			return true;
		}
		catch (RejectedExecutionException ex) {
			return false;
		}
		// The JVM's error for the system's limit on threads.
		catch (OutOfMemoryError ex) {
			// It is in the queue if the previous thread has just ended.
			this.executor.remove(task);
			logger.warn("Thread {} can't be started at the moment: {}", this.name, ex.getMessage());
			return false;
		}
	}

	/** Accepts no more tasks. Does not wait for a running one. */
	public void stop() {
		this.executor.shutdown();
	}

}
