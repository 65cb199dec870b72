package io.omnipaxos.support.internal.h2;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;

/**
 * Wraps the lock under which H2 writes a commit, and adds two things.
 * <p>
 * A commit stores all tables, one after the other, while other transactions change them.
 * After a crash, such a transaction may exist in part, or lock its rows permanently. So a
 * thread can {@linkplain #reserve reserve} the lock, and other commits then wait for its
 * transaction.
 * <p>
 * H2 2.4 may sleep while it holds the lock, and closes the database if that is
 * interrupted. So the holder gets its interrupt status back only when it unlocks.
 */
public final class StoreLock extends ReentrantLock {

	private static final long serialVersionUID = 1L;

	/**
	 * A reservation expires, because its transaction may wait for a thread that it
	 * delays.
	 */
	private static final long RESERVATION_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * H2's own lock, which some threads may still use directly. It guards all other
	 * fields.
	 */
	private final ReentrantLock lock;

	private final Condition released;

	private volatile @Nullable Thread reservedBy;

	private long reservedUntil;

	private boolean holderWasInterrupted;

	StoreLock(ReentrantLock lock) {
		this.lock = lock;
		this.released = lock.newCondition();
	}

	/** Waits for the commit in progress, and delays those of other threads. */
	public void reserve() {
		lock();
		try {
			this.reservedBy = Thread.currentThread();
			this.reservedUntil = System.nanoTime() + RESERVATION_NANOS;
		}
		finally {
			unlock();
		}
	}

	/** Ends the reservation of the calling thread, if it has one. */
	public void release() {
		if (!isReservedByCaller()) {
			return;
		}
		this.lock.lock();
		try {
			if (isReservedByCaller()) {
				this.reservedBy = null;
				this.released.signalAll();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean isReservedByCaller() {
		return Thread.currentThread().equals(this.reservedBy);
	}

	private long nanosToWait() {
		boolean free = this.reservedBy == null || isReservedByCaller() || this.lock.getHoldCount() > 1;
		return free ? 0 : this.reservedUntil - System.nanoTime();
	}

	@Override
	public void lock() {
		this.lock.lock();
		boolean interrupted = false;
		for (long nanos = nanosToWait(); nanos > 0; nanos = nanosToWait()) {
			try {
				this.released.awaitNanos(nanos);
			}
			catch (InterruptedException ex) {
				interrupted = true;
			}
		}
		this.holderWasInterrupted |= Thread.interrupted() || interrupted;
	}

	@Override
	public boolean tryLock() {
		return this.lock.tryLock() && keepUnlessReserved();
	}

	@Override
	public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
		return this.lock.tryLock(timeout, unit) && keepUnlessReserved();
	}

	private boolean keepUnlessReserved() {
		if (nanosToWait() > 0) {
			this.lock.unlock();
			return false;
		}
		this.holderWasInterrupted |= Thread.interrupted();
		return true;
	}

	@Override
	public void unlock() {
		if (this.lock.getHoldCount() == 1 && this.holderWasInterrupted) {
			this.holderWasInterrupted = false;
			Thread.currentThread().interrupt();
		}
		this.lock.unlock();
	}

	@Override
	public boolean isHeldByCurrentThread() {
		return this.lock.isHeldByCurrentThread();
	}

}
