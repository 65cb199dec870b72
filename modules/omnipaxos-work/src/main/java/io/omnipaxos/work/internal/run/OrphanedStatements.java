package io.omnipaxos.work.internal.run;

import java.time.Duration;

/**
 * Limits the statements that interrupts leave running in the database. Thread-safe.
 * <p>
 * An interrupt closes the socket on which a virtual thread waits. The pool replaces that
 * connection, but the server continues its statement, which only the step's code could
 * cancel. So behind a lock, each timeout would take one more of the server's connections.
 * Beyond this limit, a step keeps its connection until its statement returns, as it does
 * on a platform thread.
 */
final class OrphanedStatements {

	private static final int MAX = 3;

	/**
	 * Nothing tells when such a statement ends. So they count until no step has been late
	 * in a statement for this long.
	 */
	private static final Duration QUIET = Duration.ofHours(1);

	private int count;

	private long lastTry;

	/** Counts one more, unless there are too many. */
	synchronized boolean tryAdd(long nanoTime) {
		if (nanoTime - this.lastTry > QUIET.toNanos()) {
			this.count = 0;
		}
		this.lastTry = nanoTime;
		if (this.count == MAX) {
			return false;
		}
		this.count++;
		return true;
	}

}
