package io.omnipaxos.spring.internal;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.node.lock.internal.LockLoop.Tenure;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One role, from a start of the application to its stop. A {@link LockLoop} notifies the
 * listener, so that it gets every change, in order.
 */
public final class LeaderRole {

	private static final Logger logger = LoggerFactory.getLogger(LeaderRole.class);

	/** Other users of locks may use the same names. */
	private static final String LOCKS = "OnLeader/";

	/**
	 * Maximum time until a node has the role: the leases of its last holder and of the
	 * node that should have ended that one, and an election.
	 */
	private static final Duration UNDECIDED = ClusterLocks.LEASE.multipliedBy(5).dividedBy(2);

	private final String name;

	private final ClusterLocks locks;

	private final Listener listener;

	private final LockLoop loop;

	/**
	 * Each running method holds the read lock. The write lock waits until there is none.
	 */
	private final ReentrantReadWriteLock running = new ReentrantReadWriteLock();

	private final Set<Interruption> interruptions = ConcurrentHashMap.newKeySet();

	/** Counts the methods that have started, and not returned. */
	private final AtomicInteger methods = new AtomicInteger();

	private volatile @Nullable ClusterLock held;

	/**
	 * Completes when this node has the role. Replaced by a new future when the role is
	 * lost.
	 */
	private volatile CompletableFuture<Void> granted = new CompletableFuture<>();

	/** No further method starts, because the role is being released. */
	private volatile boolean leaving;

	/**
	 * Set after a call has waited without success. Until the holder is known, no other
	 * call waits.
	 */
	private volatile @Nullable CompletableFuture<Object> unknown;

	/**
	 * Starts to request a role.
	 * @param name name of the role
	 * @param listener is notified when the role is granted or revoked, and may throw
	 */
	public LeaderRole(String name, ClusterLocks locks, Listener listener) {
		this.name = name;
		this.locks = locks;
		this.listener = listener;
		this.loop = new LockLoop("have the role " + name, locks, () -> LOCKS + name, new Holder());
		this.loop.start("omnipaxos-role-" + name);
	}

	/**
	 * Releases the role once no method is running.
	 * @return future that completes when this is done. It completes at once if a listener
	 * of the role or such a method stops the application, because it would wait for
	 * itself
	 */
	public CompletableFuture<Void> stop() {
		CompletableFuture<Void> stopped = this.loop.stop();
		boolean forItself = this.loop.isOwnThread() || this.running.getReadHoldCount() > 0;
		return forItself ? CompletableFuture.completedFuture(null) : stopped;
	}

	/** Releases several roles, each once none of its methods is running. */
	public static CompletableFuture<Void> stopAll(Collection<LeaderRole> roles) {
		return CompletableFuture.allOf(roles.stream().map(LeaderRole::stop).toArray(CompletableFuture<?>[]::new));
	}

	private void lead(Tenure tenure) {
		ClusterLock lock = tenure.lock();
		logger.info("This node has the role {}, with token {}", this.name, lock.token());
		lock.lost().thenRun(() -> this.interruptions.forEach(Interruption::interrupt));
		this.leaving = false;
		this.held = lock;
		try {
			this.granted.complete(null);
			tell(() -> this.listener.granted(lock));
			tenure.awaitEnd(() -> {
			});
		}
		finally {
			leave(lock);
		}
	}

	private void leave(ClusterLock lock) {
		if (lock.isHeld()) {
			this.leaving = true;
			this.running.writeLock().lock();
			this.running.writeLock().unlock();
		}
		this.granted = new CompletableFuture<>();
		this.held = null;
		tell(() -> {
			logger.info("This node no longer has the role {}", this.name);
			this.listener.revoked(lock);
		});
	}

	private void tell(Runnable news) {
		try {
			news.run();
		}
		// The role does not depend on its listeners.
		catch (Throwable ex) {
			logger.error("A listener of the role {} threw an exception", this.name, LogLines.escape(ex));
		}
	}

	/**
	 * Runs an action if this node has the role.
	 * @param interrupt whether to interrupt the action when the role is lost
	 * @param notRun result if this node does not have the role
	 */
	public @Nullable Object run(boolean interrupt, @Nullable Object notRun, Work work) throws Throwable {
		// A running method may call another one while the application stops.
		boolean within = this.running.getReadHoldCount() > 0;
		if (!within) {
			awaitHolder();
		}
		if (!this.running.readLock().tryLock()) {
			return notRun;
		}
		try {
			ClusterLock lock = this.held;
			// The check has to be here: if the role is released from now on, that waits
			// for this call.
			boolean ends = this.loop.isStopping() || this.leaving;
			if (lock == null || !lock.isHeld() || (ends && !within)) {
				return notRun;
			}
			this.methods.incrementAndGet();
			try {
				return interrupt ? runInterruptibly(lock, work) : work.with(lock);
			}
			finally {
				this.methods.decrementAndGet();
			}
		}
		finally {
			this.running.readLock().unlock();
		}
	}

	/**
	 * Waits until it is known which node has the role. Otherwise, a job that is due now
	 * would not run on any node if no node has the role yet, or its holder has just
	 * crashed.
	 */
	private void awaitHolder() {
		CompletableFuture<Object> late = this.unknown;
		if (this.held != null || this.loop.isOwnThread() || (late != null && !late.isDone())) {
			return;
		}
		CompletableFuture<Void> elsewhere = this.locks.whenHeldElsewhere(LOCKS + this.name);
		CompletableFuture<Object> known = this.loop.untilStop(elsewhere, this.granted);
		try {
			known.get(UNDECIDED.toMillis(), TimeUnit.MILLISECONDS);
			elsewhere.cancel(false);
		}
		catch (TimeoutException ex) {
			this.unknown = known;
			logger.warn(
					"No node got the role {} within {}, and its methods don't run until then. Check whether"
							+ " the database is available, or a majority of the nodes run and reach each other",
					this.name, UNDECIDED);
		}
		catch (ExecutionException ex) {
			logger.debug("Can't determine which node has the role {}", this.name, ex);
		}
		catch (InterruptedException ex) {
			elsewhere.cancel(false);
			Thread.currentThread().interrupt();
		}
	}

	private @Nullable Object runInterruptibly(ClusterLock lock, Work work) throws Throwable {
		Interruption interruption = new Interruption(Thread.currentThread());
		this.interruptions.add(interruption);
		try {
			if (!lock.isHeld()) {
				interruption.interrupt();
			}
			return work.with(lock);
		}
		finally {
			this.interruptions.remove(interruption);
			interruption.end();
		}
	}

	/** Is notified when the role is granted or revoked, on a thread that it may block. */
	public interface Listener {

		/** This node has the role. */
		void granted(ClusterLock lock);

		/** This node no longer has the role, or releases it once this method returns. */
		void revoked(ClusterLock lock);

		/**
		 * Returns whether this node can do the work of the role. If not, it leaves the
		 * role to another node.
		 */
		default boolean isAble() {
			return true;
		}

	}

	/** An action that only the node with the role runs. */
	public interface Work {

		@Nullable Object with(ClusterLock lock) throws Throwable;

	}

	/**
	 * A method that has outlasted the role may hang, as on a connection that a fail-over
	 * has left silent, and block the scheduler. So this node then lets the others ask
	 * first, and only takes the role again if none does.
	 */
	private final class Holder implements LockLoop.Holder {

		/** When this node last passed on the role, unless it has had it since. */
		private @Nullable Long passedAt;

		@Override
		public boolean isAble() {
			Long passed = this.passedAt;
			return LeaderRole.this.listener.isAble() && (passed == null || LeaderRole.this.methods.get() == 0
					|| System.nanoTime() - passed > ClusterLocks.LEASE.toNanos());
		}

		@Override
		public void hold(Tenure tenure) {
			if (this.passedAt == null && LeaderRole.this.methods.get() > 0) {
				logger.warn("A method with the role {} is still running since this node lost that role. Another node"
						+ " gets the role first", LeaderRole.this.name);
				this.passedAt = System.nanoTime();
			}
			else {
				this.passedAt = null;
				lead(tenure);
			}
		}

	}

	/** Interrupts a thread, but not what it does afterwards. */
	private static final class Interruption {

		private final Thread thread;

		private boolean done;

		private boolean over;

		Interruption(Thread thread) {
			this.thread = thread;
		}

		synchronized void interrupt() {
			if (!this.over) {
				this.done = true;
				this.thread.interrupt();
			}
		}

		synchronized void end() {
			this.over = true;
			if (this.done) {
				Thread.interrupted();
			}
		}

	}

}
