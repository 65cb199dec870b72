package io.omnipaxos.support.internal.threads;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Makes the thread pools of the library. Except in a timer, their threads end when they
 * are idle, so that a pool which is not used costs nothing.
 */
public final class Pools {

	private static final Duration IDLE = Duration.ofSeconds(10);

	private Pools() {
	}

	/** Returns a pool that runs each task at once, for tasks that may block. */
	public static ExecutorService elastic(ThreadFactory threads) {
		return elastic(threads, IDLE);
	}

	/** Same as above, with the time after which an idle thread ends. */
	public static ExecutorService elastic(ThreadFactory threads, Duration idle) {
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, idle.toNanos(), TimeUnit.NANOSECONDS,
				new SynchronousQueue<>(), threads);
	}

	/** Returns a pool that runs so many tasks at a time, and queues all others. */
	public static ThreadPoolExecutor limited(int most, ThreadFactory threads) {
		return limited(most, Integer.MAX_VALUE, threads, () -> {
		});
	}

	/**
	 * Same as above, with a limit on the queue.
	 * @param queued number of waiting tasks at which it rejects further ones
	 * @param onEnd runs after the shutdown, once the last task has ended
	 */
	public static ThreadPoolExecutor limited(int most, int queued, ThreadFactory threads, Runnable onEnd) {
		ThreadPoolExecutor pool = new ThreadPoolExecutor(most, most, IDLE.toNanos(), TimeUnit.NANOSECONDS,
				new LinkedBlockingQueue<>(queued), threads) {

			@Override
			protected void terminated() {
				onEnd.run();
			}

		};
		pool.allowCoreThreadTimeOut(true);
		return pool;
	}

	/** Returns a single thread for scheduled tasks, which has to be shut down. */
	public static ScheduledThreadPoolExecutor timer(ThreadFactory threads) {
		return new ScheduledThreadPoolExecutor(1, threads);
	}

}
