package io.omnipaxos.node.lock.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Work under a lock, on its own thread: waits until this node can do the work, takes the
 * lock, works until the lock is lost, and starts again. Only {@link #stop()} ends the
 * thread: whatever is thrown releases the lock, and is followed by a pause. A loop is
 * started once. Thread-safe.
 */
public final class LockLoop {

	/** How often to check whether this node can do the work. */
	public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private static final Logger logger = LoggerFactory.getLogger(LockLoop.class);

	private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

	/** This is reached after a second and a half. */
	private static final Duration PAUSE_WITH_WARNING = PAUSES.first().multipliedBy(16);

	private final String purpose;

	private final ClusterLocks locks;

	private final Supplier<String> lockName;

	private final Holder holder;

	private final CompletableFuture<Void> stopping = new CompletableFuture<>();

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	private volatile @Nullable Thread thread;

	/**
	 * Creates a loop.
	 * @param purpose completes "This node can't ..." in log lines
	 * @param lockName is asked before each request of the lock
	 */
	public LockLoop(String purpose, ClusterLocks locks, Supplier<String> lockName, Holder holder) {
		this.purpose = purpose;
		this.locks = locks;
		this.lockName = lockName;
		this.holder = holder;
	}

	/** Starts the thread. */
	public void start(String threadName) {
		startAfter(null, threadName);
	}

	/** Starts the thread, which first waits until a previous loop has ended. */
	public void startAfter(@Nullable LockLoop previous, String threadName) {
		Thread started = new Thread(() -> {
			if (previous != null) {
				previous.stopped.join();
			}
			run();
			this.stopped.complete(null);
		}, threadName);
		started.setDaemon(true);
		this.thread = started;
		started.start();
	}

	/**
	 * Ends the loop.
	 * @return future that completes when the holder has returned and the lock is released
	 */
	public CompletableFuture<Void> stop() {
		this.stopping.complete(null);
		return this.stopped.copy();
	}

	/** Returns whether {@link #stop()} was called. */
	public boolean isStopping() {
		return this.stopping.isDone();
	}

	/** Returns a future that completes with the first of some others, or on a stop. */
	public CompletableFuture<Object> untilStop(CompletableFuture<?> first, CompletableFuture<?> second) {
		return CompletableFuture.anyOf(first, second, this.stopping);
	}

	/** Returns whether the caller runs on the thread of this loop. */
	public boolean isOwnThread() {
		return Thread.currentThread().equals(this.thread);
	}

	private void run() {
		Duration pause = PAUSES.first();
		Throwable failure = null;
		while (!isStopping()) {
			try {
				// Not in the catch block: with a full heap, logging fails as well.
				if (failure != null) {
					await(this.stopping, pause);
					report(failure, pause);
					failure = null;
					pause = PAUSES.after(pause);
				}
				else {
					attempt();
					pause = PAUSES.first();
				}
			}
			catch (Throwable ex) {
				failure = ex;
			}
		}
	}

	private void report(Throwable failure, Duration pause) {
		if (failure instanceof Error) {
			logger.error("This node can't {} after an error, and tries again", this.purpose, failure);
			return;
		}
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		// One log line is enough while a cluster is being upgraded. Health reports a
		// missing quorum, which is normal while the other nodes start.
		boolean warns = pause.equals(PAUSE_WITH_WARNING) && !(cause instanceof NoQuorumException);
		logger.atLevel(warns ? Level.WARN : Level.DEBUG)
			.log("This node can't {} at the moment, and keeps trying: {}", this.purpose, cause.toString());
	}

	private void attempt() {
		if (!this.holder.isAble()) {
			this.holder.whileUnable();
			await(this.stopping, CHECK_INTERVAL);
			return;
		}
		CompletableFuture<ClusterLock> asked = this.locks.lock(this.lockName.get());
		try {
			CompletableFuture.anyOf(asked, this.stopping).join();
			if (!isStopping()) {
				this.holder.hold(new Tenure(asked.join()));
			}
		}
		finally {
			if (!asked.cancel(false) && !asked.isCompletedExceptionally()) {
				asked.join().close();
			}
		}
		await(this.stopping, PAUSES.first());
	}

	/**
	 * Waits for a future, which may fail, for some time. Leaves no callback on it, as it
	 * may last as long as the application.
	 */
	public static void await(CompletableFuture<?> future, Duration patience) {
		try {
			future.get(patience.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			logger.trace("Nothing has happened", ex);
		}
		catch (InterruptedException ex) {
			logger.debug("The thread was interrupted, and continues", ex);
		}
	}

	/** Does the work. Called on the thread of the loop, which it may block. */
	public interface Holder {

		/**
		 * Returns whether this node can do the work. If not, it leaves the lock to
		 * another node.
		 */
		boolean isAble();

		/** Is called once a second while this node can't do the work. */
		default void whileUnable() {
		}

		/**
		 * Begins the work, calls {@link Tenure#awaitEnd}, and ends the work. The lock is
		 * released when this returns or throws.
		 */
		void hold(Tenure tenure);

	}

	/** The time for which this node has the lock. */
	public final class Tenure {

		private final ClusterLock lock;

		/** Fails if the work has released the lock itself. */
		private final CompletableFuture<?> over;

		private Tenure(ClusterLock lock) {
			this.lock = lock;
			this.over = CompletableFuture.anyOf(lock.lost(), LockLoop.this.stopping);
		}

		public ClusterLock lock() {
			return this.lock;
		}

		/** Waits for a future, until the lock is lost or the loop is stopped at most. */
		public void await(CompletableFuture<?> future) {
			CompletableFuture.anyOf(future, this.over).join();
		}

		/**
		 * Waits until the lock is lost, this node can no longer do the work, or the loop
		 * is stopped.
		 * @param regularly is called now, and then once a second
		 */
		public void awaitEnd(Runnable regularly) {
			while (!this.over.isDone() && LockLoop.this.holder.isAble()) {
				regularly.run();
				LockLoop.await(this.over, CHECK_INTERVAL);
			}
		}

	}

}
