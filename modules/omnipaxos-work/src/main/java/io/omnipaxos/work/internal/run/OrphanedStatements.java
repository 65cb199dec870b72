package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the statements that interrupts leave running in the database. Thread-safe.
 * <p>
 * An interrupt closes the socket on which a virtual thread waits. The pool replaces that
 * connection, but the server continues its statement, which only the step's code could
 * cancel. So behind a lock, each timeout would take one more of the server's connections.
 * At the limit, the methods concerned get platform threads, which keep their connections.
 */
final class OrphanedStatements {

	private static final Logger logger = LoggerFactory.getLogger(OrphanedStatements.class);

	/** As many as an instance runs jobs by default. */
	static final int MAX = 8;

	/**
	 * Nothing tells when such a statement ends. So it counts until its step succeeds, or
	 * until no step has been late in a statement for this long.
	 */
	private static final Duration QUIET = Duration.ofHours(1);

	private final LongSupplier nanoTime;

	/** For each statement, the key of its step. */
	private final List<String> keys = new ArrayList<>();

	private final Set<String> lateMethods = new HashSet<>();

	private long lastTry;

	OrphanedStatements(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/** Counts one more, unless there are too many. */
	synchronized boolean tryAdd(String method, String key) {
		expire();
		this.lastTry = this.nanoTime.getAsLong();
		this.lateMethods.add(method);
		if (this.keys.size() == MAX) {
			return false;
		}
		this.keys.add(key);
		if (this.keys.size() == MAX) {
			logger.warn("The database may still run {} statements of interrupted steps. To spare its connections, the"
					+ " steps of {} now wait for their statements. Look for a lock or a slow query, and set a"
					+ " timeout for statements in the database", MAX, this.lateMethods);
		}
		return true;
	}

	/** A step has succeeded, so nothing blocks its earlier statements any more. */
	synchronized void forget(String key) {
		this.keys.removeIf(key::equals);
	}

	synchronized boolean needsPlatformThread(String method) {
		expire();
		return this.keys.size() == MAX && this.lateMethods.contains(method);
	}

	private void expire() {
		if (this.nanoTime.getAsLong() - this.lastTry > QUIET.toNanos()) {
			this.keys.clear();
			this.lateMethods.clear();
		}
	}

}
