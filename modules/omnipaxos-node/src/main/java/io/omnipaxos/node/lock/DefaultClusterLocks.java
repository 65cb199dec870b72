package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.inspect.HeldLocks;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.lock.Countdown.Clock;
import io.omnipaxos.node.lock.LockTable.EndLease;
import io.omnipaxos.node.lock.LockTable.EndSession;
import io.omnipaxos.node.lock.LockTable.Extend;
import io.omnipaxos.node.lock.LockTable.Release;
import io.omnipaxos.node.lock.LockTable.Renew;
import io.omnipaxos.node.lock.LockTable.Take;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;

/** Requests locks from the cluster, and repeats the request while they are taken. */
final class DefaultClusterLocks implements ClusterLocks, HeldLocks {

	static final StateType<LockTable> TYPE = StateType
		.of(LockTable.class, Take.class, Renew.class, Extend.class, Release.class, EndLease.class, EndSession.class)
		.named("omnipaxos.locks");

	private static final int MAX_NAME = 200;

	private static final Duration LONGEST = Duration.ofDays(36_500);

	private final Replicated<LockTable> table;

	private final Duration lease;

	private final Clock clock;

	/** Callbacks may wait on these threads, also for other locks. */
	private final ExecutorService threads = Pools.elastic(DaemonThread.named("omnipaxos-locks"));

	/** Covers all locks without a minimum time. */
	private final Session session;

	/** Requested locks that the cluster may still consider held. */
	private final Set<HeldLock> locks = ConcurrentHashMap.newKeySet();

	private final OtherHolders others;

	private final AtomicLong tickets = new AtomicLong();

	/**
	 * For each lock, completes when the last waiting request of this node has it, because
	 * one request at a time is sent to the cluster.
	 */
	private final Map<String, CompletableFuture<Void>> lastWaiting = new ConcurrentHashMap<>();

	/**
	 * Creates the locks of a node.
	 * @param lease lease of the node
	 * @param connected returns the peers that this node reaches
	 * @param clock clocks that measure leases
	 */
	DefaultClusterLocks(Replicated<LockTable> table, Duration lease, Supplier<Set<NodeId>> connected, Clock clock) {
		this.table = table;
		this.lease = lease;
		this.clock = clock;
		this.session = new Session(table, lease, true, clock, this.threads);
		this.others = new OtherHolders(table, this::isOwn, connected);
	}

	@Override
	public CompletableFuture<Optional<ClusterLock>> tryLock(String name, Duration atLeast, Duration lease) {
		check(name);
		check(atLeast, lease);
		LockRequest<Optional<ClusterLock>> request = new LockRequest<>();
		Alarm patience = new Alarm(() -> request.completeExceptionally(new TimeoutException(
				("The cluster has not answered within %s whether the lock %s is free. Check whether the database"
						+ " is available, or a majority of the nodes run and reach each other")
					.formatted(this.lease, name))),
				this.threads);
		patience.set(this.lease.toNanos());
		request.over().thenRun(patience::cancel);
		ask(name, atLeast, lease, request, Optional::of, (next) -> request.complete(Optional.empty()));
		return request;
	}

	@Override
	public CompletableFuture<ClusterLock> lock(String name) {
		check(name);
		LockRequest<ClusterLock> request = new LockRequest<>();
		CompletableFuture<Void> before = this.lastWaiting.put(name, request.over());
		request.over().thenRun(() -> this.lastWaiting.remove(name, request.over()));
		if (before != null) {
			before.thenRunAsync(() -> askUntilFree(name, request), this.threads);
		}
		else {
			askUntilFree(name, request);
		}
		return request;
	}

	@Override
	public CompletableFuture<Void> whenHeldElsewhere(String name) {
		check(name);
		return this.others.whenHeld(name);
	}

	@Override
	public CompletableFuture<List<Held>> held() {
		Map<Long, Boolean> own = new HashMap<>();
		return this.table.readLocal((all) -> all.held((number) -> own.computeIfAbsent(number, this::isOwn)));
	}

	private boolean isOwn(long session) {
		return this.locks.stream().anyMatch((lock) -> lock.isOf(session));
	}

	private void askUntilFree(String name, LockRequest<ClusterLock> request) {
		if (!request.isDone()) {
			ask(name, Duration.ZERO, Duration.ZERO, request, (lock) -> lock, (next) -> {
				Participants.of(this.table.log()).expectWrites(request.over());
				awaitFree(name, next, request);
			});
		}
	}

	/**
	 * Checks the lock on this node after each batch of changes of any lock. Roles and
	 * workers always wait, so a check that finds nothing stays on the state's thread.
	 */
	private void awaitFree(String name, long index, LockRequest<ClusterLock> request) {
		this.table.readAfter(index, (locks) -> locks.isFree(name)).whenComplete((free, failure) -> {
			if (failure != null) {
				this.threads.execute(() -> request.completeExceptionally(failure));
			}
			else if (free) {
				this.threads.execute(() -> askUntilFree(name, request));
			}
			else if (!request.isDone()) {
				awaitFree(name, Math.max(index + 1, this.table.log().indexes().decided() - 1), request);
			}
		});
	}

	/**
	 * Requests a lock once.
	 * @param answer converts the lock into the caller's result
	 * @param taken is called with the index after that of the attempt if another holder
	 * has the lock
	 */
	private <T> void ask(String name, Duration atLeast, Duration lease, LockRequest<T> request,
			Function<ClusterLock, T> answer, LongConsumer taken) {
		// A lock with a minimum time has its own session, which lasts for that time.
		Session covering = atLeast.isZero() ? this.session
				: new Session(this.table, this.lease, false, this.clock, this.threads);
		HeldLock lock = new HeldLock(this.table, covering, name, this.tickets.incrementAndGet(), this.threads);
		this.locks.add(lock);
		lock.gone().thenRun(() -> this.locks.remove(lock));
		try {
			lock.take(atLeast, lease).whenComplete((attempt, failure) -> {
				if (failure != null) {
					request.completeExceptionally(failure);
				}
				else if (attempt.granted()) {
					request.grant(lock, answer.apply(lock));
				}
				else {
					taken.accept(attempt.next());
				}
			});
		}
		catch (RuntimeException ex) {
			// For example, the node may not have started. Later requests must not wait
			// for this one.
			lock.leave();
			request.completeExceptionally(ex);
			throw ex;
		}
	}

	@Override
	public <R extends @Nullable Object, E extends Exception> R runLocked(String name, LockedWork<R, E> work)
			throws E, InterruptedException {
		CompletableFuture<ClusterLock> asked = lock(name);
		ClusterLock lock;
		try {
			lock = asked.get();
		}
		catch (ExecutionException ex) {
			throw new StateUnavailableException("The lock %s can't be acquired: %s".formatted(name, ex.getCause()),
					ex.getCause());
		}
		finally {
			// If this thread was interrupted, the result is no longer needed.
			asked.cancel(false);
		}
		try (lock) {
			return work.run(lock);
		}
	}

	@Override
	public CompletableFuture<Void> releaseAll() {
		return CompletableFuture.allOf(this.locks.stream().map(HeldLock::release).toArray(CompletableFuture<?>[]::new));
	}

	private static void check(String name) {
		if (name.isEmpty() || name.length() > MAX_NAME) {
			throw new IllegalArgumentException("The name of a lock has 1 to %s characters, and this one has %s"
				.formatted(MAX_NAME, name.length()));
		}
	}

	static void check(Duration atLeast, Duration lease) {
		if (atLeast.isNegative() || lease.toMillis() < 1 || lease.compareTo(atLeast) < 0
				|| lease.compareTo(LONGEST) > 0) {
			throw new IllegalArgumentException(
					"A lock can't be held for at least %s and at most %s".formatted(atLeast, lease));
		}
	}

}
