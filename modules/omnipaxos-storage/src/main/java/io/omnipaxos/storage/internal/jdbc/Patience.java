package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits retries to ten seconds after the first failure. The first failure itself may
 * take longer, for example when a session is closed or a lock times out. If it was a
 * timeout of a connection pool, the time spent there counts.
 */
final class Patience {

	private static final long NANOS = TimeUnit.SECONDS.toNanos(10);

	private final LongSupplier clock;

	private long begun;

	private boolean failedBefore;

	Patience(LongSupplier clock) {
		this.clock = clock;
		this.begun = clock.getAsLong();
	}

	/** Returns whether to retry after a failure. */
	boolean isLeftAfter(SQLException failure) {
		long now = this.clock.getAsLong();
		if (!this.failedBefore && !(failure instanceof NoConnectionException)) {
			this.begun = now;
		}
		this.failedBefore = true;
		return now - this.begun <= NANOS;
	}

}
