package io.omnipaxos.work.internal.base;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;

/**
 * Threads for the application's code. Unless the application asks for that, none of them
 * serves two works, so that no thread-local value passes from one to another.
 */
public final class Threads {

	private static final int VIRTUAL = 10_000;

	private static final int PLATFORM = 200;

	/** Branches that wait on platform threads, in addition to those that run. */
	private static final int PLATFORM_WAITING = 500;

	private static final String NAME = "omnipaxos-work-";

	private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

	private final Factories platform = new Factories(DaemonThread.detached(NAME + "thread"),
			DaemonThread.named(NAME + "thread"), PLATFORM);

	private final Factories virtual = new Factories(virtualThreads(false), virtualThreads(true), VIRTUAL);

	/**
	 * Platform threads, because steps that compute may occupy all carriers of virtual
	 * ones. It adds threads while these wait for futures: a thread for each of thousands
	 * of callbacks would keep the node from everything else.
	 */
	private final Executor callbacks = new ForkJoinPool(PLATFORM, (pool) -> {
		ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
		thread.setName(NAME + "callback");
		thread.setContextClassLoader(this.loader);
		return thread;
	}, null, true);

	/** The start of a platform thread blocks its caller until the system has run it. */
	private final Executor starter = Pools.limited(1, DaemonThread.detached(NAME + "starter"));

	private final Executor pooled = Pools.elastic((task) -> create(this.platform.runs(), task));

	private final Executor bulk = Pools.limited(PLATFORM, (task) -> create(this.platform.runs(), task));

	private volatile boolean reusing;

	private final AtomicInteger branches = new AtomicInteger();

	private final AtomicInteger waiting = new AtomicInteger();

	private volatile Factories factories = this.virtual;

	/** Chooses virtual or platform threads. */
	public void useVirtual(boolean virtual) {
		this.factories = virtual ? this.virtual : this.platform;
	}

	/** Lets a platform thread serve one run after the other. */
	public void reuse(boolean reuse) {
		this.reusing = reuse;
	}

	private static ThreadFactory virtualThreads(boolean inheriting) {
		return Thread.ofVirtual().name(NAME, 0).inheritInheritableThreadLocals(inheriting).factory();
	}

	public boolean areVirtual() {
		return !this.factories.equals(this.platform);
	}

	/** Returns how many works run at the same time, and how many branches of them. */
	public int atOnce() {
		return this.factories.atOnce();
	}

	/** Returns what completes the futures of users, whose callbacks may wait. */
	public Executor callbacks() {
		return this.callbacks;
	}

	/**
	 * Returns what runs changes of many works, which block. Thousands may be called at
	 * once.
	 */
	public Executor forBulkChanges() {
		return this.bulk;
	}

	/** Gives a run a thread, which inherits nothing from the caller. */
	public void startRun(Runnable run) {
		if (this.reusing && !areVirtual()) {
			this.pooled.execute(run);
		}
		else {
			start(this.factories.runs(), run);
		}
	}

	/**
	 * Runs code that {@linkplain #startRun starts runs}, without holding up the caller.
	 */
	public void startSoon(Runnable starts) {
		if (areVirtual()) {
			starts.run();
		}
		else {
			this.starter.execute(starts);
		}
	}

	/** Starts a thread that does not have to wait for steps that compute. */
	public void startUrgent(Runnable task) {
		start(this.platform.runs(), task);
	}

	/** Starts a further thread for the step that calls this. */
	public Thread startHelper(boolean mayBeVirtual, Runnable task) {
		return start((mayBeVirtual ? this.factories : this.platform).helpers(), task);
	}

	/**
	 * Returns threads for the branches of one run. They are used again, because thousands
	 * of short branches may follow each other, so they inherit nothing.
	 */
	public ExecutorService forBranches() {
		return Pools.elastic((task) -> create(this.factories.runs(), task), Duration.ofSeconds(1));
	}

	/**
	 * Runs branches on one of the threads of their run.
	 * @param urgent whether they may exceed the limit
	 * @return future of their end, or {@code null} if this node runs too many
	 */
	public @Nullable CompletableFuture<Void> startBranch(ExecutorService ofRun, boolean urgent, Runnable task) {
		if (this.branches.incrementAndGet() > atOnce() && !urgent) {
			this.branches.decrementAndGet();
			return null;
		}
		try {
			return CompletableFuture.runAsync(task, ofRun)
				.whenComplete((nothing, failure) -> this.branches.decrementAndGet());
		}
		catch (OutOfMemoryError ex) {
			this.branches.decrementAndGet();
			return null;
		}
	}

	/**
	 * Returns whether the calling branch may keep its thread while it waits. If so, it
	 * does not count as running until it calls {@link #endWait}.
	 */
	public boolean beginWait() {
		if (this.waiting.incrementAndGet() > Math.max(atOnce(), PLATFORM_WAITING)) {
			this.waiting.decrementAndGet();
			return false;
		}
		this.branches.decrementAndGet();
		return true;
	}

	public void endWait() {
		this.branches.incrementAndGet();
		this.waiting.decrementAndGet();
	}

	private Thread start(ThreadFactory factory, Runnable task) {
		Thread thread = create(factory, task);
		thread.start();
		return thread;
	}

	private Thread create(ThreadFactory factory, Runnable task) {
		Thread thread = factory.newThread(task);
		thread.setContextClassLoader(this.loader);
		return thread;
	}

	/**
	 * One kind of threads.
	 *
	 * @param helpers these inherit the inheritable thread-local values of their caller
	 */
	private record Factories(ThreadFactory runs, ThreadFactory helpers, int atOnce) {
	}

}
