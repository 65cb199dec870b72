package io.omnipaxos.simulation.internal.jvm;

import java.nio.file.FileSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * A group of threads that share a clock and end together. Only for threads of the same
 * simulation.
 */
public final class SimulatedProcess {

	/** Start time of all simulations: 1 January 2030, in nanoseconds since 1970. */
	private static final long BEGINNING = 1_893_456_000_000_000_000L;

	/** Exit status as reported by shells: 128 plus the number of the signal. */
	private static final int KILLED = 137;

	private final Processor processor;

	private final String name;

	private final ForkJoinPool threads = new Threads();

	private final ForkJoinPool pool = new Pool();

	/** Threads that can continue after the process is resumed. */
	private final List<Runnable> held = new ArrayList<>();

	private Duration ahead = Duration.ZERO;

	private boolean paused;

	/** Time since which its machine is suspended, or -1. */
	private long suspended = -1;

	/** Total time for which its machine was suspended before. */
	private long slept;

	private boolean killed;

	private @Nullable FileSystem disk;

	private int status = KILLED;

	SimulatedProcess(Processor processor, String name) {
		this.processor = processor;
		this.name = name;
	}

	/** Returns a new process in the same simulation. */
	public SimulatedProcess fork(String other) {
		return new SimulatedProcess(this.processor, other);
	}

	public String name() {
		return this.name;
	}

	public boolean isAlive() {
		return !this.killed;
	}

	/**
	 * Sets the difference of the clock to the others, which is negative if it is behind.
	 */
	public void setClock(Duration ahead) {
		this.ahead = ahead;
	}

	/** Redirects all paths in the code to this disk. */
	public void use(FileSystem disk) {
		this.disk = disk;
	}

	@Nullable FileSystem disk() {
		return this.disk;
	}

	void exit(int with) {
		this.status = with;
		kill();
	}

	/** Returns the exit status. */
	public int status() {
		return this.status;
	}

	/** Starts a thread. */
	public void start(String thread, Runnable task) {
		if (!this.killed) {
			this.processor.newThread(this, thread, task).start();
		}
	}

	/** Starts a thread after a delay. */
	public void startIn(Duration delay, String thread, Runnable task) {
		this.processor.timer(this, () -> start(thread, task), delay.toNanos());
	}

	/** Schedules a task of the simulation itself, which must not block. */
	public void at(Duration delay, Runnable task) {
		this.processor.timer(this, task, delay.toNanos());
	}

	/** Ends all threads immediately, without any cleanup. */
	public void kill() {
		this.killed = true;
		this.held.clear();
		this.processor.forget(this);
	}

	/** Pauses all threads, like a long garbage collection. */
	public void pause() {
		this.paused = true;
	}

	/**
	 * Pauses all threads and stops the monotonic clock, like a suspended machine.
	 */
	public void suspend() {
		this.suspended = now();
		pause();
	}

	/** Resumes the threads. */
	public void resume() {
		this.slept = now() - monotonic(now());
		this.suspended = -1;
		this.paused = false;
		List<Runnable> free = new ArrayList<>(this.held);
		this.held.clear();
		free.forEach((continuation) -> this.processor.resume(this, continuation));
	}

	/**
	 * Returns whether a thread has to wait, which is permanent if the process has ended.
	 */
	boolean holds(Runnable continuation) {
		if (this.paused && !this.killed) {
			this.held.add(continuation);
		}
		return this.paused || this.killed;
	}

	/** Returns the simulated time since the start, in nanoseconds. */
	public long now() {
		return this.processor.now();
	}

	/** Returns the clock of this process, in milliseconds since 1970. */
	public long currentTimeMillis() {
		return clock(now()) / 1_000_000;
	}

	/** Returns the monotonic time of this process, in nanoseconds. */
	long monotonic(long nanos) {
		return ((this.suspended < 0) ? nanos : this.suspended) - this.slept;
	}

	/** Evaluates a condition with the clocks of this process. */
	public boolean ask(BooleanSupplier question) {
		return this.processor.ask(this, question);
	}

	/** Returns the wall-clock time of this process, in nanoseconds since 1970. */
	long clock(long nanos) {
		return BEGINNING + nanos + this.ahead.toNanos();
	}

	ForkJoinPool threads() {
		return this.threads;
	}

	ForkJoinPool pool() {
		return this.pool;
	}

	/**
	 * Scheduler for virtual threads. The JDK only uses a scheduler for timed waits if it
	 * has this type.
	 */
	private final class Threads extends ForkJoinPool {

		Threads() {
			super(1);
		}

		@Override
		public void execute(Runnable continuation) {
			if (!SimulatedProcess.this.killed) {
				SimulatedProcess.this.processor.resume(SimulatedProcess.this, continuation);
			}
		}

		/** Overrides a method that exists since JDK 25. */
		public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
			return SimulatedProcess.this.processor.timer(SimulatedProcess.this, task, unit.toNanos(delay));
		}

	}

	/** Runs tasks without an executor. */
	private final class Pool extends ForkJoinPool {

		Pool() {
			super(1);
		}

		@Override
		public void execute(Runnable task) {
			start("pool", task);
		}

	}

}
