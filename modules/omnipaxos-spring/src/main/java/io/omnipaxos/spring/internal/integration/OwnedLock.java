package io.omnipaxos.spring.internal.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.internal.ClusterCalls;
import io.omnipaxos.spring.internal.LockNames;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.integration.support.locks.DistributedLock;

/** A cluster lock as a Java lock: owned by a thread, which may acquire it again. */
final class OwnedLock implements DistributedLock {

	/** Longer than any node runs, even if it is halved. */
	static final Duration UNTIL_RELEASED = Duration.ofDays(365);

	private static final Logger logger = LoggerFactory.getLogger(OwnedLock.class);

	/** Key of the lock, for messages. */
	private final String name;

	private final String clusterName;

	private final ClusterLocks locks;

	private final Map<Owner, Hold> holds;

	OwnedLock(String name, ClusterLocks locks, Map<Owner, Hold> holds) {
		this.name = name;
		this.clusterName = LockNames.of("LockRegistry", name);
		this.locks = locks;
		this.holds = holds;
	}

	/** Returns the hold count of this thread. */
	private Hold held() {
		Hold hold = this.holds.get(owner());
		if (hold == null) {
			throw new IllegalMonitorStateException("This thread does not hold the lock " + this.name);
		}
		return hold;
	}

	private ConcurrentModificationException lost() {
		return new ConcurrentModificationException(
				"The lock %s was lost before it was released, and another node may have had it".formatted(this.name));
	}

	/** Starts a new time to live, which may end earlier than the last one. */
	void renew(Duration ttl) {
		Hold hold = held();
		if (!ClusterCalls.await(hold.lock().extend(Duration.ZERO, ttl),
				"The lock %s can't be renewed".formatted(this.name))) {
			throw new IllegalStateException("The lock %s can't be renewed: it was lost".formatted(this.name));
		}
		this.holds.put(owner(), new Hold(hold.lock(), hold.times(), hold.lost(), Hold.endOf(ttl)));
	}

	@Override
	public void lock() {
		lock(UNTIL_RELEASED);
	}

	@Override
	public void lock(Duration ttl) {
		boolean interrupted = Thread.interrupted();
		try {
			while (true) {
				try {
					takeWithin(null, ttl);
					return;
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		takeWithin(null, UNTIL_RELEASED);
	}

	/**
	 * Tries once. Also returns false if the thread is interrupted before the cluster
	 * answers.
	 */
	@Override
	public boolean tryLock() {
		try {
			return tryLock(Duration.ZERO, UNTIL_RELEASED);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return tryLock(Duration.of(time, unit.toChronoUnit()), UNTIL_RELEASED);
	}

	/**
	 * Tries once in any case, and waits for the answer, which may take longer than the
	 * caller would wait for a lock that is taken.
	 */
	@Override
	public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
		Hold hold = this.holds.get(owner());
		if (hold != null && hold.times() > 0) {
			return takeAgain(hold, ttl);
		}
		long asked = System.nanoTime();
		Optional<ClusterLock> lock = get(this.locks.tryLock(this.clusterName, ttl), ClusterCalls.PATIENCE);
		if (lock != null && lock.isPresent()) {
			hold(lock.get(), ttl);
			return true;
		}
		Duration rest = waitTime.minusNanos(System.nanoTime() - asked);
		return rest.compareTo(Duration.ZERO) > 0 && takeWithin(rest, ttl);
	}

	/**
	 * Waits for the lock.
	 * @param waitTime maximum time, or {@code null} for no limit
	 * @return whether it was acquired in time
	 */
	private boolean takeWithin(@Nullable Duration waitTime, Duration ttl) throws InterruptedException {
		Hold hold = this.holds.get(owner());
		if (hold != null && hold.times() > 0) {
			if (!takeAgain(hold, ttl)) {
				throw lost();
			}
			return true;
		}
		ClusterLock lock = get(this.locks.lock(this.clusterName), waitTime);
		if (lock == null) {
			return false;
		}
		if (!ttl.equals(UNTIL_RELEASED)) {
			setLease(lock, ttl);
		}
		hold(lock, ttl);
		return true;
	}

	private void hold(ClusterLock lock, Duration ttl) {
		this.holds.merge(owner(), new Hold(lock, 1, 0, Hold.endOf(ttl)),
				(lost, taken) -> new Hold(lock, 1, lost.lost(), taken.end()));
	}

	/** If the time to live of a lock can't be set, the lock is not acquired. */
	private void setLease(ClusterLock lock, Duration ttl) {
		try {
			ClusterCalls.await(lock.extend(Duration.ZERO, ttl), "The lock %s can't be taken".formatted(this.name));
		}
		catch (RuntimeException ex) {
			lock.close();
			throw ex;
		}
	}

	/**
	 * A thread that acquires its lock again learns this way that it has lost it, and may
	 * then acquire it like any other thread. It still has to release its previous holds.
	 */
	private boolean takeAgain(Hold hold, Duration ttl) {
		ClusterLock lock = hold.lock();
		boolean lasts = hold.lasts(ttl);
		if (lock.isHeld() && (lasts || ClusterCalls.await(lock.extend(Duration.ZERO, ttl),
				"The lock %s can't be taken again".formatted(this.name)))) {
			this.holds.put(owner(),
					new Hold(lock, hold.times() + 1, hold.lost(), lasts ? hold.end() : Hold.endOf(ttl)));
			return true;
		}
		lock.close();
		// Some threads that have lost a lock end without releasing it.
		this.holds.entrySet().removeIf((one) -> one.getValue().times() == 0 && !one.getKey().thread().isAlive());
		this.holds.put(owner(), new Hold(lock, 0, hold.times() + hold.lost(), hold.end()));
		return false;
	}

	/**
	 * Returns nothing if the answer takes longer. A lock that is granted later is
	 * released.
	 */
	private <R> @Nullable R get(CompletableFuture<R> answer, @Nullable Duration waitTime) throws InterruptedException {
		try {
			return (waitTime != null) ? answer.get(TimeUnit.NANOSECONDS.convert(waitTime), TimeUnit.NANOSECONDS)
					: answer.get();
		}
		catch (TimeoutException ex) {
			answer.cancel(false);
			return null;
		}
		catch (InterruptedException ex) {
			answer.cancel(false);
			throw ex;
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof TimeoutException) {
				return null;
			}
			throw ClusterCalls.failure(ex, "The lock %s can't be taken".formatted(this.name));
		}
	}

	@Override
	public void unlock() {
		Hold hold = held();
		this.holds.computeIfPresent(owner(), (owner, taken) -> taken.releasedOnce());
		if (hold.times() > 1 || (hold.times() == 0 && hold.lost() > 1)) {
			return;
		}
		boolean held = hold.lock().isHeld();
		if (hold.times() == 1) {
			release(hold.lock());
		}
		if (!held) {
			throw lost();
		}
	}

	/**
	 * Waits, so that the next thread finds the lock free, unless this thread is
	 * interrupted.
	 */
	private void release(ClusterLock lock) {
		CompletableFuture<Void> released = lock.release();
		try {
			released.get(ClusterCalls.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException | CancellationException ex) {
			logger.warn("The lock {} was released, but the cluster does not know yet: {}", LogLines.escape(this.name),
					ex.toString());
		}
	}

	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("Cluster locks have no conditions");
	}

	private Owner owner() {
		return new Owner(this.name, Thread.currentThread());
	}

	@Override
	public String toString() {
		return "lock " + this.name;
	}

	/** A thread, and the lock that it holds. */
	record Owner(String name, Thread thread) {
	}

	/**
	 * What a thread has to release.
	 *
	 * @param lock the lock that it has acquired last
	 * @param times how many times it has acquired that
	 * @param lost how many times it has acquired previous ones, which it knows to be lost
	 * @param end when the time to live of the lock ends, by {@link System#nanoTime}
	 */
	record Hold(ClusterLock lock, int times, int lost, long end) {

		static long endOf(Duration ttl) {
			return System.nanoTime() + ttl.toNanos();
		}

		boolean lasts(Duration ttl) {
			Duration wanted = ttl.equals(UNTIL_RELEASED) ? ttl.dividedBy(2) : ttl;
			return this.end - System.nanoTime() >= wanted.toNanos();
		}

		@Nullable Hold releasedOnce() {
			if (this.times + this.lost == 1) {
				return null;
			}
			return (this.times > 0) ? new Hold(this.lock, this.times - 1, this.lost, this.end)
					: new Hold(this.lock, 0, this.lost - 1, this.end);
		}

	}

}
