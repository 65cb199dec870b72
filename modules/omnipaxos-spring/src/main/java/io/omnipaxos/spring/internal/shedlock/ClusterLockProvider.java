package io.omnipaxos.spring.internal.shedlock;

import java.time.Duration;
import java.util.Optional;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.internal.ClusterCalls;
import io.omnipaxos.spring.internal.LockNames;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the locks of ShedLock in the cluster, without another server or a table.
 * Thread-safe.
 * <p>
 * {@code lockAtLeastFor} also applies if the node crashes. A lock ends before
 * {@code lockAtMostFor} if its node stops. If no majority of the nodes answers within ten
 * seconds, no lock is acquired, and a {@link LockException} is thrown.
 */
public final class ClusterLockProvider implements ExtensibleLockProvider {

	private static final Logger logger = LoggerFactory.getLogger(ClusterLockProvider.class);

	/** A lease must be positive, but that of ShedLock may be zero. */
	private static final Duration SHORTEST = Duration.ofMillis(1);

	private final ClusterLocks locks;

	private final Duration patience;

	public ClusterLockProvider(ClusterLocks locks) {
		this(locks, ClusterCalls.PATIENCE);
	}

	ClusterLockProvider(ClusterLocks locks, Duration patience) {
		this.locks = locks;
		this.patience = patience;
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		try {
			return ClusterCalls
				.await(this.locks.tryLock(LockNames.of("ShedLock", configuration.getName()),
						configuration.getLockAtLeastFor(), lease(configuration)), this.patience,
						"The lock %s can't be taken".formatted(configuration.getName()))
				.map((lock) -> new Held(configuration, lock));
		}
		catch (IllegalStateException ex) {
			throw new LockException(String.valueOf(ex.getMessage()), ex);
		}
	}

	private static Duration lease(LockConfiguration configuration) {
		Duration lease = configuration.getLockAtMostFor();
		return (lease.compareTo(SHORTEST) < 0) ? SHORTEST : lease;
	}

	private static final class Held extends AbstractSimpleLock {

		private final ClusterLock lock;

		Held(LockConfiguration configuration, ClusterLock lock) {
			super(configuration);
			this.lock = lock;
		}

		/** The work is done, and the lock ends with its lease in any case. */
		@Override
		protected void doUnlock() {
			try {
				ClusterCalls.await(this.lock.release(),
						"The lock %s has not been released yet".formatted(this.lock.name()));
			}
			catch (IllegalStateException ex) {
				logger.warn("{}", ex.getMessage(), ex);
			}
		}

		@Override
		protected Optional<SimpleLock> doExtend(LockConfiguration next) {
			boolean held = ClusterCalls.await(this.lock.extend(next.getLockAtLeastFor(), lease(next)),
					"The lock %s can't be extended".formatted(next.getName()));
			return held ? Optional.of(new Held(next, this.lock)) : Optional.empty();
		}

	}

}
