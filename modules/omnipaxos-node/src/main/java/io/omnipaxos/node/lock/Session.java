package io.omnipaxos.node.lock;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.omnipaxos.node.lock.Countdown.Clock;
import io.omnipaxos.node.lock.LockTable.Renew;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;

/**
 * One lease for the locks that this node holds in a session. It is renewed as long as
 * there are any. On this node, it starts when a renewal is sent, and in the cluster when
 * that is applied: so it ends here before another node can acquire a lock. Thread-safe.
 * <p>
 * A lock with a minimum time has its own session, whose lease has that duration: others
 * can't acquire it earlier, even if this node has stopped.
 */
final class Session {

	private final Replicated<LockTable> table;

	private final Duration lease;

	private final boolean shared;

	private final Clock clock;

	private final Executor threads;

	private final long id = new SecureRandom().nextLong() | 1;

	/**
	 * Granted locks that are not lost, including those that are only reserved against
	 * others.
	 */
	private final Set<HeldLock> locks = new HashSet<>();

	private final Alarm alarm;

	/** The lease of the last answer. */
	private volatile Countdown rest;

	/** The lease of the last request. */
	private Countdown asked;

	private boolean renewing;

	/**
	 * Starts a session.
	 * @param lease duration of each renewal
	 * @param shared whether it covers several locks
	 */
	Session(Replicated<LockTable> table, Duration lease, boolean shared, Clock clock, Executor threads) {
		this.table = table;
		this.lease = lease;
		this.shared = shared;
		this.clock = clock;
		this.threads = threads;
		this.alarm = new Alarm(this::watch, threads);
		this.rest = begin(Duration.ZERO);
		this.asked = this.rest;
	}

	long id() {
		return this.id;
	}

	boolean isShared() {
		return this.shared;
	}

	/** Starts to measure a time, such as that of a lease that is requested now. */
	Countdown begin(Duration length) {
		return Countdown.of(length, this.clock);
	}

	/** Returns whether a lease has not ended. It may have been renewed since. */
	boolean isRunning() {
		return !this.rest.isOver();
	}

	/**
	 * Starts a lease before it is requested. It never ends before the previous one: of
	 * two concurrent requests, the later one applies in the cluster, and the longer one
	 * here.
	 * @param atLeast minimum time of the only lock
	 */
	synchronized Countdown next(Duration atLeast) {
		long length = Math.max(this.lease.toNanos(), this.asked.longestRest());
		this.asked = begin(Duration.ofNanos(this.shared ? length : Math.max(length, atLeast.toNanos())));
		return this.asked;
	}

	/**
	 * Adds a lock that was granted.
	 * @param next lease that started when it was requested
	 * @return whether the answer has arrived in time
	 */
	synchronized boolean cover(HeldLock lock, Countdown next) {
		renewed(next);
		if (next.isOver()) {
			return false;
		}
		this.locks.add(lock);
		watch();
		return true;
	}

	/** The cluster no longer considers a lock held. */
	synchronized void leave(HeldLock lock) {
		this.locks.remove(lock);
	}

	/** The cluster has applied a command that has renewed the lease. */
	private void renewed(Countdown next) {
		loseIfOver();
		if (next.rest() > this.rest.rest()) {
			this.rest = next;
		}
	}

	private void loseIfOver() {
		boolean running = isRunning();
		lose(this.locks.stream().filter((lock) -> !running || lock.rest() <= 0).toList());
	}

	private void lose(List<HeldLock> locks) {
		locks.stream().filter(this.locks::remove).filter((lock) -> !lock.isOver()).forEach((lock) -> {
			lock.over();
			this.threads.execute(lock::lose);
		});
	}

	/**
	 * Removes expired locks, renews the lease if necessary, and schedules the next check.
	 * The machine may be suspended meanwhile, so the interval is always short.
	 */
	synchronized void watch() {
		loseIfOver();
		if (!this.locks.isEmpty()) {
			long third = this.lease.toNanos() / 3;
			long left = this.rest.rest();
			long next = this.locks.stream().mapToLong(HeldLock::rest).min().orElse(left);
			this.alarm.set(Math.max(0, Math.min(third, Math.min(left, next))));
			if (!this.renewing && left <= 2 * third && this.locks.stream().anyMatch((lock) -> lock.needs(left))) {
				renew(Duration.ZERO);
			}
		}
	}

	/**
	 * Renews the lease.
	 * @param atLeast minimum time if no other lock uses this session
	 */
	synchronized void renew(Duration atLeast) {
		List<HeldLock> covered = List.copyOf(this.locks);
		Countdown next = next(atLeast);
		this.table.submit(new Renew(this.id, next.restMillis()))
			.whenCompleteAsync((holding, failure) -> renewed(next, covered, holding), this.threads);
		this.renewing = true;
	}

	/**
	 * A renewal was answered.
	 * @param covered locks that existed when it was sent
	 * @param holding whether the session still holds any, or nothing if there is no
	 * answer
	 */
	private synchronized void renewed(Countdown next, List<HeldLock> covered, @Nullable Boolean holding) {
		this.renewing = false;
		if (holding == null) {
			this.alarm.set(Math.min(this.rest.rest(), this.lease.toNanos() / 10));
			return;
		}
		if (holding) {
			renewed(next);
		}
		else {
			lose(covered);
		}
		watch();
	}

}
