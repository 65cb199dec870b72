package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;

/**
 * Calls a task at every tick, or after the number of ticks that it asks for. Ticks that
 * were missed during a delay are not repeated.
 */
public final class TickSource {

	private final Duration interval;

	private final @Nullable ScheduledExecutorService given;

	private @Nullable ScheduledExecutorService own;

	private volatile @Nullable ScheduledFuture<?> next;

	private volatile boolean stopped;

	/**
	 * Creates a source.
	 * @param interval length of a tick
	 * @param given where to run, or {@code null} for a separate thread
	 */
	public TickSource(Duration interval, @Nullable ScheduledExecutorService given) {
		this.interval = interval;
		this.given = given;
	}

	Duration interval() {
		return this.interval;
	}

	/**
	 * Starts the calls.
	 * @param onTicks receives the number of ticks since the last call, and returns the
	 * number until the next. Must not throw an exception
	 */
	void start(IntUnaryOperator onTicks) {
		ScheduledExecutorService executor = this.given;
		if (executor == null) {
			executor = Pools.timer(DaemonThread.named("omnipaxos-ticks"));
			this.own = executor;
		}
		schedule(executor, onTicks, 1);
	}

	/** Counted from the end of a call, so that no burst of ticks follows a delay. */
	private void schedule(ScheduledExecutorService executor, IntUnaryOperator onTicks, int count) {
		this.next = executor.schedule(() -> {
			int following = onTicks.applyAsInt(count);
			if (!this.stopped) {
				schedule(executor, onTicks, following);
			}
		}, count * this.interval.toNanos(), TimeUnit.NANOSECONDS);
	}

	void stop() {
		this.stopped = true;
		ScheduledFuture<?> waiting = this.next;
		if (waiting != null) {
			waiting.cancel(false);
		}
		if (this.own != null) {
			this.own.shutdown();
		}
	}

}
