package io.omnipaxos.http.internal.sending;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an action after a pause that increases with each failure. The pauses are
 * random, so that nodes which lost each other at the same time do not reconnect at the
 * same time. For the executor's single thread.
 */
public final class Retry {

	private final ScheduledExecutorService executor;

	private final Runnable action;

	private final Backoff pauses;

	private Duration pause;

	private boolean atOnce;

	private @Nullable Future<?> hurried;

	Retry(ScheduledExecutorService executor, Runnable action, Backoff pauses) {
		this.executor = executor;
		this.action = action;
		this.pauses = pauses;
		this.pause = pauses.first();
	}

	/**
	 * Schedules the action after the next pause, or immediately.
	 * @param hurried whether {@link #hurry()} may end the pause early
	 */
	void later(boolean hurried) {
		if (this.atOnce) {
			this.atOnce = false;
			this.executor.execute(this.action);
			return;
		}
		long half = this.pause.toNanos() / 2;
		this.pause = this.pauses.after(this.pause);
		long jittered = half + ThreadLocalRandom.current().nextLong(half + 1);
		Future<?> next = this.executor.schedule(this.action, jittered, TimeUnit.NANOSECONDS);
		this.hurried = hurried ? next : null;
	}

	/** Ends the present pause early, if that is allowed. */
	void hurry() {
		Future<?> waiting = this.hurried;
		this.hurried = null;
		if (waiting != null && waiting.cancel(false)) {
			this.action.run();
		}
	}

	/**
	 * Resets the pause to the minimum.
	 * @param withoutPause whether the next attempt is made immediately. This is done if
	 * the last attempt has succeeded, as a single attempt shows whether the peer is still
	 * running
	 */
	void reset(boolean withoutPause) {
		this.pause = this.pauses.first();
		this.atOnce = withoutPause;
	}

}
