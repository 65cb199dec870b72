package io.omnipaxos.autoconfigure.internal;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.SmartLifecycle;

/**
 * Checks the status of a node regularly while its application runs. If a check fails, the
 * next ones still follow, because others depend on the result.
 */
public abstract class Lookout implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(Lookout.class);

	private final ScheduledExecutorService scheduler;

	private final Duration period;

	private volatile @Nullable Future<?> looking;

	/** Whether the last check has failed, which is logged once. */
	private boolean failing;

	/**
	 * Creates the observer.
	 * @param scheduler runs the checks
	 * @param period pause between the checks
	 */
	protected Lookout(ScheduledExecutorService scheduler, Duration period) {
		this.scheduler = scheduler;
		this.period = period;
	}

	/** Runs a check. Called by one thread at a time. */
	protected abstract void look();

	@Override
	public void start() {
		this.looking = this.scheduler.scheduleWithFixedDelay(this::lookGuarded, 0, this.period.toNanos(),
				TimeUnit.NANOSECONDS);
	}

	private void lookGuarded() {
		try {
			look();
			this.failing = false;
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			if (!this.failing) {
				logger.error("{} can't read the status of this node, and tries again every {} ms", getClass().getName(),
						this.period.toMillis(), ex);
			}
			this.failing = true;
		}
	}

	@Override
	public void stop() {
		Future<?> ending = this.looking;
		this.looking = null;
		if (ending != null) {
			ending.cancel(false);
		}
	}

	@Override
	public boolean isRunning() {
		return this.looking != null;
	}

}
