package io.omnipaxos.storage.internal.jdbc;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * Deletes the obsolete rows of a log between its writes, one {@link Sweep} after the
 * other. A write waits for one of them at most, and the data that a snapshot has erased
 * also leave a log that gets no further write. Thread-safe.
 */
final class Sweeper {

	/** A sweep takes about as long, so the writes get half of the time. */
	static final Executor AFTER_A_PAUSE = DaemonThread.after(20, TimeUnit.MILLISECONDS);

	private final TableWriter tables;

	private final Executor pauses;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	Sweeper(TableWriter tables, Executor pauses) {
		this.tables = tables;
		this.pauses = pauses;
	}

	/** Begins to sweep if rows are left. Waits for no disk. */
	void wake() {
		if (this.tables.canSweep() && this.scheduled.compareAndSet(false, true)) {
			this.pauses.execute(this::sweep);
		}
	}

	/** Sweeps once on the calling thread, and schedules the rest. */
	void sweep() {
		try {
			this.tables.sweep();
		}
		finally {
			this.scheduled.set(false);
		}
		wake();
	}

}
