package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lock that this node holds until it is released or lost. Thread-safe, and not bound to
 * a thread: any thread may release it.
 * <p>
 * After a pause of its process, a holder may not know yet that it has lost the lock. No
 * lock prevents that. To exclude concurrent changes, check the {@link #token() token}.
 */
public interface ClusterLock extends AutoCloseable {

	/** Returns the name of the lock. */
	String name();

	/**
	 * Returns the fencing token: positive, and higher than that of every lock that was
	 * acquired before, under any name. A resource that stores the highest token, and
	 * refuses lower ones, is protected from holders that have lost their lock.
	 * <p>
	 * Tokens also rise after a backup was restored, unless the clocks have gone back.
	 * They may repeat if the database of the logs loses its latest writes in a fail-over.
	 */
	long token();

	/**
	 * Returns whether this node holds the lock, as far as it knows. This is false before
	 * another node can acquire the lock, also if this node can't reach the others, or its
	 * machine was suspended.
	 */
	boolean isHeld();

	/**
	 * Returns a future that completes once the lock is lost: its lease has ended, or this
	 * node could not renew it in time. It is cancelled when the lock is released.
	 * Callbacks may run on any thread, and may wait.
	 */
	CompletableFuture<Void> lost();

	/**
	 * Starts a new lease now. If it is shorter than the rest of the previous one, it
	 * applies even if the cluster does not answer.
	 * @param atLeast minimum time until another node can acquire the lock, even if it is
	 * released earlier. If the lock was acquired without such a time, and this node
	 * crashes, it may take up to two minutes longer
	 * @param lease maximum time for which the lock is held
	 * @return future of whether the lock was still held
	 */
	CompletableFuture<Boolean> extend(Duration atLeast, Duration lease);

	/**
	 * Releases the lock. Has no effect if it was lost or released before.
	 * @return future that completes when the cluster has confirmed it
	 */
	CompletableFuture<Void> release();

	/** Releases the lock without waiting for the cluster. */
	@Override
	default void close() {
		release();
	}

}
