package io.omnipaxos.work.internal;

import java.util.Optional;

/** The pool that steps share with the application's requests. Thread-safe. */
public interface ConnectionPool {

	/** Returns how many connections the steps of a node should use together. */
	int share();

	/** Returns how many connections are in use, plus how many threads wait for one. */
	int demand();

	/** Returns whether a frame may wait for one of its connections, or use one. */
	boolean isUsedBy(StackTraceElement frame);

	/** Transactions that may know their pool. */
	interface Source {

		/** Returns the pool, if it tells its demand. */
		Optional<ConnectionPool> pool();

	}

}
