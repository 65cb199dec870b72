package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which the watches of a log take turns. There is one for each processor,
 * because a thread for each busy watch would mean thousands at every entry. While watches
 * wait for their turn, threads are added in place of those that slow watchers hold. Idle
 * threads end, so nothing has to stop the pool. Thread-safe.
 */
final class WatchPool {

	private static final Logger logger = LoggerFactory.getLogger(WatchPool.class);

	private static final int MAX_THREADS = 1000;

	private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	/**
	 * A call that lasts longer may be blocked in the system, which its state does not
	 * show.
	 */
	private static final Duration SLOW = Duration.ofMillis(20);

	/** Time for which added threads stay, in case their watchers block again. */
	private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(5);

	/** A second thread continues while one reads the storage. */
	private final int processors = Math.min(MAX_THREADS, Math.max(2, Runtime.getRuntime().availableProcessors()));

	private final ThreadPoolExecutor threads;

	private final OccasionalThread supervisor;

	private final AtomicBoolean supervised = new AtomicBoolean();

	private final Set<Member> running = ConcurrentHashMap.newKeySet();

	/**
	 * The most threads that were wanted since {@link #countedFrom}. For the supervisor.
	 */
	private int peak;

	private long countedFrom = System.nanoTime();

	WatchPool(String log) {
		this.threads = Pools.limited(MAX_THREADS, DaemonThread.detached("omnipaxos-watch-" + log));
		this.threads.setCorePoolSize(this.processors);
		this.supervisor = new OccasionalThread("omnipaxos-watches-" + log);
	}

	/**
	 * Returns the carrier of a watch.
	 * @param step takes one step, and returns whether another one is due
	 * @param call the watcher's current call
	 * @param end completes after the last step
	 */
	Carrier carrier(BooleanSupplier step, CurrentCall call, Future<?> end) {
		return new Member(step, call, end);
	}

	/**
	 * Only the supervisor starts threads for the turns, so that the log's thread does
	 * not.
	 */
	private void enqueue(Member member) {
		this.threads.getQueue().add(member);
		if (!this.supervised.get() && this.supervised.compareAndSet(false, true)
				&& !this.supervisor.run(this::supervise)) {
			this.supervised.set(false);
		}
	}

	private void supervise() {
		do {
			resize();
			LockSupport.parkNanos(LOOK_NANOS);
			this.supervised.set(false);
		}
		while (!this.threads.getQueue().isEmpty() && this.supervised.compareAndSet(false, true));
	}

	private void resize() {
		int wanted = Math.min(this.processors + this.running.stream().mapToInt(Member::replacements).sum(),
				MAX_THREADS);
		try {
			this.threads.setMaximumPoolSize(Math.max(wanted, this.threads.getMaximumPoolSize()));
			this.threads.setCorePoolSize(wanted);
			endSurplus(wanted);
			if (!this.threads.getQueue().isEmpty()) {
				this.threads.prestartAllCoreThreads();
			}
		}
		// The JVM's error for the system's limit on threads.
		catch (OutOfMemoryError ex) {
			logger.warn("Watches wait, because no thread can be started at the moment: {}", ex.getMessage());
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
		}
	}

	/** Threads take turns at the queue, so none of a busy pool is ever idle for long. */
	private void endSurplus(int wanted) {
		this.peak = Math.max(this.peak, wanted);
		if (System.nanoTime() - this.countedFrom > KEEP_NANOS) {
			this.threads.setMaximumPoolSize(this.peak);
			this.peak = 0;
			this.countedFrom = System.nanoTime();
		}
	}

	private final class Member implements Carrier, Runnable {

		private final BooleanSupplier step;

		private final CurrentCall call;

		private final Future<?> end;

		/** Wakes that no step has seen. Zero only while the watch is started and idle. */
		private final AtomicLong wakes = new AtomicLong(1);

		private volatile @Nullable Thread thread;

		/** Whether the supervisor has seen the current turn before. */
		private volatile boolean seen;

		Member(BooleanSupplier step, CurrentCall call, Future<?> end) {
			this.step = step;
			this.call = call;
			this.end = end;
		}

		@Override
		public void start() {
			enqueue(this);
		}

		@Override
		public void wake() {
			if (this.wakes.getAndIncrement() == 0) {
				enqueue(this);
			}
		}

		@Override
		public void run() {
			long handled = this.wakes.get();
			boolean due = turn();
			if (!this.end.isDone() && (due || this.wakes.addAndGet(-handled) > 0)) {
				enqueue(this);
			}
		}

		private boolean turn() {
			this.seen = false;
			this.thread = Thread.currentThread();
			WatchPool.this.running.add(this);
			try {
				return this.step.getAsBoolean();
			}
			finally {
				WatchPool.this.running.remove(this);
				this.thread = null;
			}
		}

		/**
		 * Returns how many threads to add for this turn. A waiting thread counts twice,
		 * so that the pool soon gets past many watchers that block together. One that may
		 * only lack a processor counts once. Further threads would not make the node's
		 * storage or state faster.
		 */
		int replacements() {
			if (this.call.isWaitingForNode()) {
				return 0;
			}
			Thread current = this.thread;
			boolean lasting = this.seen;
			this.seen = true;
			if (current != null && current.getState() != Thread.State.RUNNABLE) {
				return lasting ? 2 : 1;
			}
			return (this.call.duration().compareTo(SLOW) > 0) ? 1 : 0;
		}

		@Override
		public boolean isCaller() {
			return Thread.currentThread() == this.thread;
		}

	}

}
