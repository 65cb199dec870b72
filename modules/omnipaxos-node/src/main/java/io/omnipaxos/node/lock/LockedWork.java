package io.omnipaxos.node.lock;

import org.jspecify.annotations.Nullable;

/**
 * An action that is run while a lock is held.
 *
 * @param <R> type of its result
 * @param <E> type of its exceptions
 */
@FunctionalInterface
public interface LockedWork<R extends @Nullable Object, E extends Exception> {

	/**
	 * Runs the action.
	 * @param lock the lock, for its {@link ClusterLock#token() token}, and to check
	 * whether it is lost meanwhile
	 */
	R run(ClusterLock lock) throws E;

}
