package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.lock.LockTable.Extend;
import io.omnipaxos.node.lock.LockTable.Release;
import io.omnipaxos.node.lock.LockTable.Take;
import io.omnipaxos.node.lock.LockTable.Taken;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;

/** A lock that this node has requested, and holds once it was granted. */
final class HeldLock implements ClusterLock {

	/** Repeats a release that the cluster has not confirmed. */
	private static final long RETRY_MILLIS = 500;

	/** The clocks of two nodes may differ by this share of the time. */
	private static final long CLOCKS_DIFFER_MILLIS = Duration.ofMinutes(2).toMillis();

	private final Replicated<LockTable> table;

	private final Executor threads;

	private final Session session;

	private final String name;

	private final long ticket;

	private final CompletableFuture<Void> lost = new CompletableFuture<>();

	/** Completes when the cluster no longer considers the lock held. */
	private final CompletableFuture<Void> gone = new CompletableFuture<>();

	private volatile long token;

	/** Remaining time of its own lease, if it has one. */
	private volatile @Nullable Countdown lease;

	/** Minimum time until others can acquire it, even if it is released. */
	private volatile Countdown kept;

	private int extensions;

	private volatile boolean over;

	HeldLock(Replicated<LockTable> table, Session session, String name, long ticket, Executor threads) {
		this.table = table;
		this.session = session;
		this.name = name;
		this.ticket = ticket;
		this.threads = threads;
		this.kept = session.begin(Duration.ZERO);
	}

	/**
	 * Requests the lock from the cluster once.
	 * @param lease its own lease, or zero for none
	 * @return future of whether it is held now; fails if that is not known
	 */
	CompletableFuture<Taken> take(Duration atLeast, Duration lease) {
		CompletableFuture<Taken> answer = new CompletableFuture<>();
		Countdown covered = this.session.next(atLeast);
		this.lease = lease.isZero() ? null : this.session.begin(lease);
		// A minimum time is ensured by the lease of the session, and not by clocks.
		this.table
			.submit(new Take(this.name, this.session.id(), this.ticket, covered.restMillis(), 0, lease.toMillis()))
			.whenCompleteAsync((taken, failure) -> {
				if (failure != null) {
					refused(failure);
					answer.completeExceptionally(failure);
				}
				else if (!taken.granted()) {
					leave();
					answer.complete(taken);
				}
				else {
					answer.complete(granted(taken.next(), atLeast, covered) ? taken : new Taken(false, 0));
				}
			}, this.threads);
		return answer;
	}

	/**
	 * Returns whether it is held. The answer may have been late, or all locks may have
	 * been released.
	 */
	private boolean granted(long token, Duration atLeast, Countdown covered) {
		this.token = token;
		this.kept = this.session.begin(atLeast);
		boolean held = this.session.cover(this, covered) && !this.over;
		if (!held) {
			abandon();
		}
		return held;
	}

	/** This node does not hold the lock, although the cluster may have granted it. */
	private void refused(Throwable failure) {
		if (failure instanceof AppendRefusedException || failure instanceof StateUnavailableException) {
			leave();
		}
		else {
			abandon();
		}
	}

	/** Releases a lock that was not used, so that others need not wait. */
	void abandon() {
		this.kept = this.session.begin(Duration.ZERO);
		release();
	}

	/** The cluster does not consider it held, or never did. */
	void leave() {
		this.session.leave(this);
		this.gone.complete(null);
	}

	CompletableFuture<Void> gone() {
		return this.gone;
	}

	boolean isOf(long otherSession) {
		return this.session.id() == otherSession;
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public long token() {
		return this.token;
	}

	@Override
	public boolean isHeld() {
		// The order matters: a renewed lease does not cover a lock that was lost before.
		return this.session.isRunning() && !this.over && rest() > 0;
	}

	/**
	 * Returns the remaining nanoseconds of its own lease, or a very large number if it
	 * has none.
	 */
	long rest() {
		Countdown own = this.lease;
		return (own == null || this.over) ? Long.MAX_VALUE : own.rest();
	}

	/**
	 * Returns whether the lease of its session has to be renewed.
	 * @param rest remaining nanoseconds of that lease
	 */
	boolean needs(long rest) {
		return !this.over || this.kept.longestRest() > rest;
	}

	@Override
	public CompletableFuture<Void> lost() {
		return this.lost.copy();
	}

	boolean isOver() {
		return this.over;
	}

	/** From now on, the lock is not held. */
	void over() {
		this.over = true;
	}

	/**
	 * Another node may acquire it. The cluster is notified, because it may not have
	 * noticed.
	 */
	void lose() {
		over();
		giveBack(new CompletableFuture<>());
		this.lost.complete(null);
	}

	@Override
	public CompletableFuture<Boolean> extend(Duration atLeast, Duration lease) {
		DefaultClusterLocks.check(atLeast, lease);
		Countdown next = this.session.begin(lease);
		int number = shorten(next);
		if (number == 0) {
			return CompletableFuture.completedFuture(false);
		}
		this.kept = this.session.begin(atLeast);
		if (!atLeast.isZero() && !this.session.isShared()) {
			this.session.renew(atLeast);
		}
		return this.table.submit(extension(atLeast.toMillis(), lease.toMillis())).thenApplyAsync((held) -> {
			boolean extended = held && extended(number, next);
			if (!extended) {
				lose();
			}
			return extended;
		}, this.threads);
	}

	/**
	 * Starts a new lease. If the node stops, the table measures the minimum time of a
	 * lock in a shared session by clocks, and so adds a tolerance.
	 */
	private Extend extension(long atLeastMillis, long leaseMillis) {
		boolean byClocks = this.session.isShared() && atLeastMillis > 0;
		return new Extend(this.name, this.session.id(), this.ticket,
				byClocks ? atLeastMillis + CLOCKS_DIFFER_MILLIS : 0, leaseMillis);
	}

	/**
	 * The cluster may apply the next lease before this node gets the answer, so a shorter
	 * one applies as soon as it is requested.
	 * @return number of the extension, or zero if the lock is not held
	 */
	private synchronized int shorten(Countdown next) {
		if (!isHeld()) {
			return 0;
		}
		if (next.rest() < rest()) {
			setLease(next);
		}
		return ++this.extensions;
	}

	private synchronized boolean extended(int number, Countdown next) {
		if (isHeld() && number == this.extensions) {
			setLease(next);
		}
		return isHeld();
	}

	private void setLease(Countdown next) {
		this.lease = next;
		this.session.watch();
	}

	@Override
	public CompletableFuture<Void> release() {
		over();
		this.lost.cancel(false);
		CompletableFuture<Void> known = new CompletableFuture<>();
		giveBack(known);
		return known;
	}

	private void giveBack(CompletableFuture<Void> known) {
		long keptMillis = this.kept.restMillis();
		if (keptMillis == 0 && this.session.isShared() && this.kept.length() > 0) {
			// According to the clocks, it would be held for longer.
			this.table.submit(extension(0, 1));
		}
		this.table
			.submit((keptMillis > 0) ? extension(keptMillis, keptMillis)
					: new Release(this.name, this.session.id(), this.ticket))
			.whenComplete((held, failure) -> {
				if (failure == null) {
					delayed(keptMillis).execute(this::leave);
					known.complete(null);
				}
				else if (failure instanceof ReplicaStoppedException || failure instanceof LogSealedException) {
					leave();
					known.completeExceptionally(failure);
				}
				else {
					delayed(RETRY_MILLIS).execute(() -> giveBack(known));
				}
			});
	}

	private static Executor delayed(long millis) {
		return (millis > 0) ? DaemonThread.after(millis, TimeUnit.MILLISECONDS) : Runnable::run;
	}

	@Override
	public String toString() {
		return "lock %s, token %s".formatted(this.name, this.token);
	}

}
