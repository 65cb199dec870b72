package io.omnipaxos.spring.internal.integration;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.node.lock.ClusterLocks;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Locks of Spring Integration that the cluster stores. Each belongs to the thread that
 * has acquired it, which may acquire it again. It ends when the thread releases it, when
 * its node has stopped, or after its time to live. Thread-safe.
 * <p>
 * If the lock was lost meanwhile, {@code unlock()} throws a
 * {@link java.util.ConcurrentModificationException}, as with other registries.
 * <p>
 * Not final, because Spring creates subclasses if beans are lazy and JMX is enabled.
 */
public class ClusterLockRegistry implements RenewableLockRegistry<DistributedLock> {

	private final ClusterLocks locks;

	/** Locks that threads of this node hold. */
	private final Map<OwnedLock.Owner, OwnedLock.Hold> holds = new ConcurrentHashMap<>();

	public ClusterLockRegistry(ClusterLocks locks) {
		this.locks = locks;
	}

	/**
	 * Returns a lock.
	 * @param lockKey its key; keys with the same text have the same lock, on all nodes
	 */
	@Override
	public DistributedLock obtain(Object lockKey) {
		return new OwnedLock(lockKey.toString(), this.locks, this.holds);
	}

	/**
	 * Removes the time to live of a lock: it ends when it is released, or when its node
	 * has stopped.
	 */
	@Override
	public void renewLock(Object lockKey) {
		renewLock(lockKey, OwnedLock.UNTIL_RELEASED);
	}

	/**
	 * Sets a new time to live of a lock, starting now.
	 * @throws IllegalMonitorStateException if this thread does not hold it
	 * @throws IllegalStateException if it was lost, or the cluster does not answer
	 */
	@Override
	public void renewLock(Object lockKey, Duration ttl) {
		new OwnedLock(lockKey.toString(), this.locks, this.holds).renew(ttl);
	}

}
