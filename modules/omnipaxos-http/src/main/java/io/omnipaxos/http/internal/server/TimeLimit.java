package io.omnipaxos.http.internal.server;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;

/**
 * Limits the time that a thread waits for a connection of the JDK's web server, which has
 * no timeouts. An interrupt closes the connection from which the thread reads.
 */
public final class TimeLimit {

	private static final ScheduledThreadPoolExecutor CLOCK = clock();

	private final Thread thread = Thread.currentThread();

	private boolean over;

	private TimeLimit() {
	}

	private static ScheduledThreadPoolExecutor clock() {
		ScheduledThreadPoolExecutor clock = Pools.timer(DaemonThread.named("omnipaxos-time-limit"));
		clock.setRemoveOnCancelPolicy(true);
		clock.setKeepAliveTime(1, TimeUnit.MINUTES);
		clock.allowCoreThreadTimeOut(true);
		return clock;
	}

	/**
	 * Runs a step in the calling thread.
	 * @param limit maximum duration
	 * @throws IOException if it fails, or takes longer
	 */
	public static void run(Duration limit, Step step) throws IOException {
		TimeLimit running = new TimeLimit();
		Future<?> end = CLOCK.schedule(running::interrupt, limit.toNanos(), TimeUnit.NANOSECONDS);
		try {
			step.run();
		}
		finally {
			end.cancel(false);
			running.end();
		}
	}

	private synchronized void interrupt() {
		if (!this.over) {
			this.thread.interrupt();
		}
	}

	/** Prevents a late interrupt, which would affect the thread's next task. */
	private synchronized void end() {
		this.over = true;
		Thread.interrupted();
	}

	/** A step that reads from a connection. */
	@FunctionalInterface
	public interface Step {

		void run() throws IOException;

	}

}
