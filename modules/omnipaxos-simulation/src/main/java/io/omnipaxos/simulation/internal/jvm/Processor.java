package io.omnipaxos.simulation.internal.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.nio.file.FileSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Runs all threads of a simulation, one at a time, in an order that depends on the seed.
 * If all threads are waiting, the simulated time advances. A thread runs until it waits.
 * For one real thread.
 */
public final class Processor extends Surroundings {

	/** Simulated duration of a turn, so that busy waiting ends at some time. */
	private static final long TURN_NANOS = 1_000;

	/**
	 * After so long, a monitor counts as held by a simulated thread, unless a real one is
	 * seen with it.
	 */
	private static final long REAL_MONITOR_NANOS = 1_000_000_000;

	private final SplittableRandom random;

	/**
	 * Separate from the order of threads, so that requests for random numbers do not
	 * influence it.
	 */
	private final SplittableRandom chance;

	private final int order;

	private final List<Turn> ready = new ArrayList<>();

	private final PriorityQueue<Timer> timers = new PriorityQueue<>(
			Comparator.comparingLong(Timer::at).thenComparingLong(Timer::number));

	private final Map<Runnable, Thread> threads = new IdentityHashMap<>();

	private final List<Thread> blocked = new ArrayList<>();

	/**
	 * Threads that the JDK has continued from one of its own threads, because a monitor
	 * became free.
	 */
	private final Queue<Turn> unblocked = new ConcurrentLinkedQueue<>();

	private final Thread runner = Thread.currentThread();

	private BiConsumer<String, Throwable> failures = (thread, failure) -> {
	};

	private SimulatedProcess current;

	private long nanos;

	private long timersMade;

	private long turns;

	/**
	 * Creates a processor for the current thread.
	 * @param seed seed for the order of threads, and for the random numbers of the
	 * simulated code
	 */
	public Processor(long seed) {
		SplittableRandom seeds = new SplittableRandom(seed);
		this.random = seeds.split();
		this.chance = seeds.split();
		this.order = seeds.nextInt();
		this.current = new SimulatedProcess(this, "world");
	}

	/**
	 * Sets a listener for exceptions that end a thread. It receives the name of the
	 * thread and the exception.
	 */
	public void onFailure(BiConsumer<String, Throwable> listener) {
		this.failures = listener;
	}

	/** Returns the elapsed simulated time in nanoseconds. */
	public long now() {
		return this.nanos;
	}

	/** Returns the number of turns. */
	public long turns() {
		return this.turns;
	}

	/** Returns the process whose code is running. */
	public SimulatedProcess current() {
		return this.current;
	}

	/**
	 * Runs the simulation.
	 * @param until condition that ends it, checked after every turn
	 * @param atMost time limit, in simulated nanoseconds since the start
	 * @return whether the condition was met
	 */
	public boolean run(BooleanSupplier until, long atMost) {
		Surroundings.simulate(this);
		try {
			while (!until.getAsBoolean()) {
				if (this.nanos >= atMost || !turn()) {
					return false;
				}
			}
			return true;
		}
		finally {
			Surroundings.simulate(null);
		}
	}

	/**
	 * Drops all pending tasks. If a process was killed while one of its threads waited
	 * for a monitor, the JDK would keep that thread and everything to which it refers
	 * permanently.
	 */
	public void end() {
		this.ready.clear();
		this.timers.clear();
		this.threads.clear();
		this.blocked.clear();
		this.unblocked.clear();
		forgetReferents();
		onFailure((thread, failure) -> {
		});
	}

	private boolean turn() {
		Timer next = this.timers.peek();
		if (next != null && (this.ready.isEmpty() || next.at() <= this.nanos)) {
			this.timers.remove();
			if (next.isDone()) {
				return true;
			}
			this.nanos = Math.max(this.nanos, next.at());
			this.current = next.process();
			next.run();
		}
		else if (!this.ready.isEmpty()) {
			run(this.ready.remove(takeAny()));
		}
		else {
			return false;
		}
		settle();
		return true;
	}

	private int takeAny() {
		int last = this.ready.size() - 1;
		int any = this.random.nextInt(last + 1);
		Turn taken = this.ready.get(any);
		this.ready.set(any, this.ready.get(last));
		this.ready.set(last, taken);
		return last;
	}

	private void run(Turn turn) {
		if (turn.process().holds(turn.continuation())) {
			return;
		}
		this.turns++;
		this.nanos += TURN_NANOS;
		this.current = turn.process();
		turn.continuation().run();
		Thread thread = this.threads.get(turn.continuation());
		while (thread != null && isLetGoOn(thread, turn)) {
			turn.continuation().run();
		}
		if (thread != null && VirtualThreads.hasEnded(thread)) {
			this.threads.remove(turn.continuation());
		}
		else if (thread != null && VirtualThreads.isBlocked(thread)) {
			this.blocked.add(thread);
		}
	}

	/**
	 * Returns whether a thread waited for a monitor that a real thread held, for example
	 * the one that prints the output of tests, and that is free now. This must not
	 * influence the simulation.
	 */
	private boolean isLetGoOn(Thread thread, Turn turn) {
		// The order matters, because the monitor may become free at any time.
		boolean waits = VirtualThreads.isBlocked(thread) || VirtualThreads.isUnblocked(thread);
		String waitsIn = waits ? realClassOf(thread) : null;
		if (waitsIn == null) {
			return false;
		}
		long end = System.nanoTime() + REAL_MONITOR_NANOS;
		while (!VirtualThreads.isUnblocked(thread) || !VirtualThreads.isUnblockerIdle()) {
			if (System.nanoTime() - end > 0) {
				if (!isLockedByRealThread(waitsIn) && staysBlocked(thread)) {
					return false;
				}
				end = System.nanoTime() + REAL_MONITOR_NANOS;
			}
			Thread.yield();
		}
		// Checked again, because the monitor may have become free while the stack trace
		// was
		// read.
		this.ready.removeIf(turn::equals);
		this.unblocked.removeIf(turn::equals);
		return true;
	}

	/** Returns the class in which a thread waits, if real threads use it, too. */
	private static @Nullable String realClassOf(Thread thread) {
		return Stream.of(thread.getStackTrace())
			.findFirst()
			.map(StackTraceElement::getClassName)
			.filter((type) -> Redirection.isOfRealWorld(type.replace('.', '/')))
			.orElse(null);
	}

	/**
	 * A thread that flushes the output keeps its monitor for as long as nobody reads the
	 * pipe.
	 */
	private static boolean isLockedByRealThread(String type) {
		return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, false))
			.flatMap((thread) -> Stream.of(thread.getLockedMonitors()))
			.map(MonitorInfo::getLockedStackFrame)
			.anyMatch((frame) -> frame != null && frame.getClassName().equals(type));
	}

	/**
	 * Asks in the order in which the JDK hands over a free monitor, so as to miss no
	 * step.
	 */
	private static boolean staysBlocked(Thread thread) {
		return !VirtualThreads.isToBeUnblocked(thread) && VirtualThreads.isUnblockerIdle()
				&& !VirtualThreads.isUnblocked(thread);
	}

	/**
	 * Waits for the threads that a monitor has released. A thread of the JDK continues
	 * them, so the order of threads would be random without this.
	 */
	private void settle() {
		if (this.blocked.isEmpty() && this.unblocked.isEmpty()) {
			return;
		}
		while (this.blocked.stream().anyMatch(VirtualThreads::isToBeUnblocked) || !VirtualThreads.isUnblockerIdle()) {
			Thread.yield();
		}
		this.blocked.removeIf((thread) -> !VirtualThreads.isBlocked(thread));
		List<Turn> free = new ArrayList<>(this.unblocked);
		this.unblocked.removeAll(free);
		free.sort(Comparator.comparingLong((turn) -> this.threads.containsKey(turn.continuation())
				? this.threads.get(turn.continuation()).threadId() : 0));
		this.ready.addAll(free);
	}

	/** Adds a thread that can continue. */
	void resume(SimulatedProcess process, Runnable continuation) {
		Turn turn = new Turn(process, continuation);
		if (isHere()) {
			// The code under test may start virtual threads, which inherit the scheduler.
			this.threads.computeIfAbsent(continuation, VirtualThreads::threadOf);
			this.ready.add(turn);
		}
		else {
			this.unblocked.add(turn);
		}
	}

	Timer timer(SimulatedProcess process, Runnable task, long delay) {
		Timer timer = new Timer(process, task, this.nanos + Math.max(0, delay), this.timersMade++);
		this.timers.add(timer);
		return timer;
	}

	/** Drops the pending tasks of a process. */
	void forget(SimulatedProcess process) {
		this.ready.removeIf((turn) -> turn.process() == process);
		this.timers.removeIf((timer) -> timer.process() == process);
	}

	Thread newThread(SimulatedProcess process, String name, Runnable task) {
		Thread thread = VirtualThreads.create(process.threads(), name, () -> {
			try {
				task.run();
			}
			catch (Throwable ex) {
				this.failures.accept(process.name() + ", " + name, ex);
				throw ex;
			}
		});
		this.threads.put(VirtualThreads.continuation(thread), thread);
		return thread;
	}

	@Override
	protected boolean isHere() {
		Thread thread = Thread.currentThread();
		return thread == this.runner || thread.isVirtual();
	}

	@Override
	protected long nanos() {
		return this.current.monotonic(this.nanos++);
	}

	@Override
	protected long clock() {
		return this.current.clock(this.nanos++);
	}

	/** Evaluates a condition with the clocks of a process. */
	boolean ask(SimulatedProcess process, BooleanSupplier question) {
		SimulatedProcess asking = this.current;
		this.current = process;
		try {
			return question.getAsBoolean();
		}
		finally {
			this.current = asking;
		}
	}

	@Override
	protected long chance() {
		return this.chance.nextLong();
	}

	@Override
	protected long threadSeed() {
		return new SplittableRandom(this.order + this.turns).nextLong();
	}

	@Override
	protected int order() {
		return this.order;
	}

	@Override
	protected Thread newThread(Thread real) {
		return newThread(this.current, real.getName(), real::run);
	}

	@Override
	protected void later(Runnable task, long delayNanos) {
		SimulatedProcess process = this.current;
		timer(process, () -> process.start("later", task), delayNanos);
	}

	@Override
	protected ForkJoinPool pool() {
		return this.current.pool();
	}

	@Override
	protected @Nullable FileSystem disk() {
		return this.current.disk();
	}

	@Override
	protected void end(int status) {
		this.current.exit(status);
	}

	private record Turn(SimulatedProcess process, Runnable continuation) {
	}

}
