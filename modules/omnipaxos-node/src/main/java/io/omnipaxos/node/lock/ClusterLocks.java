package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import org.jspecify.annotations.Nullable;

/**
 * Distributed locks: each has one holder at a time, on one of the nodes.
 * <p>
 * All methods may be called from any thread. Futures complete on threads where callbacks
 * may wait. To stop waiting, cancel the future, or complete it, as
 * {@link CompletableFuture#orTimeout} does: a lock that is granted later is released.
 * This also applies to a lock that was granted just before {@code cancel}, if no caller
 * has received it from the future. Locks are not reentrant: if a holder requests its lock
 * again, it waits.
 */
public interface ClusterLocks {

	/** Lease of a node: its locks are free when it has been down for this time. */
	Duration LEASE = Duration.ofSeconds(10);

	/**
	 * Returns the log of the locks, which has to be passed to the builder of each node.
	 */
	static EntryType<?> log() {
		return DefaultClusterLocks.TYPE.log();
	}

	/**
	 * Returns the locks of a node that has their log. May be called before the node is
	 * started. Has to be called once on every node, even if it takes no locks, because
	 * the leader of the log ends the leases of crashed nodes.
	 */
	static ClusterLocks on(OmniPaxosNode node) {
		return on(node, LEASE);
	}

	/**
	 * Same as above, with another lease of the node.
	 * @param lease time after which the locks of this node are free if it does not renew
	 * the lease. It renews the lease after each third of that time, while it holds locks
	 */
	static ClusterLocks on(OmniPaxosNode node, Duration lease) {
		if (lease.compareTo(Duration.ofMillis(100)) < 0 || lease.compareTo(Duration.ofDays(1)) > 0) {
			throw new IllegalArgumentException("The lease of a node must be 100 ms to one day, and not " + lease);
		}
		return new DefaultClusterLocks(DefaultClusterLocks.TYPE.on(node), lease, OtherHolders.reachedBy(node),
				Countdown.Clock.SYSTEM);
	}

	/**
	 * Acquires a lock if it is free.
	 * @param name name of the lock, at most 200 characters
	 * @param lease maximum time for which it is held if it is not released. It ends
	 * earlier if this node stops, or loses the connection to the others
	 * @return future of the lock, or of nothing if another holder has it
	 */
	default CompletableFuture<Optional<ClusterLock>> tryLock(String name, Duration lease) {
		return tryLock(name, Duration.ZERO, lease);
	}

	/**
	 * Acquires a lock if it is free, for a minimum time: so a short job that several
	 * nodes start by their own clocks is only done by one of them.
	 * @param name name of the lock, at most 200 characters
	 * @param atLeast minimum time until another node can acquire the lock, even if it is
	 * released earlier, or this node stops
	 * @param lease maximum time for which it is held
	 * @return future of the lock, or of nothing if another holder has it
	 */
	CompletableFuture<Optional<ClusterLock>> tryLock(String name, Duration atLeast, Duration lease);

	/**
	 * Acquires a lock as soon as it is free, and holds it until it is released, or this
	 * node stops or is disconnected.
	 * @param name name of the lock, at most 200 characters
	 * @return future of the lock
	 */
	CompletableFuture<ClusterLock> lock(String name);

	/**
	 * Waits until another running node holds a lock, and not only the lease of a node
	 * that has crashed. Usually requires no other node.
	 * @param name name of the lock, at most 200 characters
	 * @return future that completes once another running node holds the lock
	 */
	CompletableFuture<Void> whenHeldElsewhere(String name);

	/**
	 * Waits for a lock, runs an action, and releases the lock. Must not be called in a
	 * callback of a replicated state.
	 * @param name name of the lock, at most 200 characters
	 * @param work action
	 * @return result of the action
	 * @throws E exception of the action
	 * @throws InterruptedException if the thread is interrupted while it waits
	 */
	<R extends @Nullable Object, E extends Exception> R runLocked(String name, LockedWork<R, E> work)
			throws E, InterruptedException;

	/**
	 * Releases all locks of this node. A node that stops does not do this: the work under
	 * a lock may not have ended, so other nodes get the lock when it is released, or
	 * after the lease.
	 * @return future that completes when the cluster has confirmed it
	 */
	CompletableFuture<Void> releaseAll();

}
