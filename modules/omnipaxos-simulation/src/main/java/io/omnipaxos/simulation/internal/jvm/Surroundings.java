package io.omnipaxos.simulation.internal.jvm;

import java.lang.ref.SoftReference;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * Provides everything that is not deterministic. Redirected code calls the static methods
 * here instead of those of the JDK. Threads of the simulation get simulated results, and
 * all others real ones.
 * <p>
 * This class is loaded by the class loader of the JDK, because the JDK itself is
 * redirected. So it must not use other classes, except for an annotation, which may be
 * missing at run time.
 */
public abstract class Surroundings {

	private static final int SPINS = 1024;

	private static volatile @Nullable Surroundings simulated;

	private final List<Object> remembered = new ArrayList<>();

	private int initialising;

	private int spins;

	/** Starts a simulation, or ends it if the argument is {@code null}. */
	public static void simulate(@Nullable Surroundings world) {
		simulated = world;
	}

	/** Clears soft references at the end of a simulation. */
	protected void forgetReferents() {
		this.remembered.clear();
	}

	/** Returns whether the current thread belongs to this simulation. */
	protected abstract boolean isHere();

	/** Returns the monotonic time in nanoseconds. */
	protected abstract long nanos();

	/** Returns the wall-clock time of the current machine, in nanoseconds since 1970. */
	protected abstract long clock();

	/** Returns the next random number. */
	protected abstract long chance();

	/**
	 * Returns the seed for a thread's own random numbers. May be called twice, as the
	 * real thread below a simulated one may have a seed, too.
	 */
	protected abstract long threadSeed();

	/** Returns a simulated thread instead of a real one. */
	protected abstract Thread newThread(Thread real);

	/** Runs a task in a new simulated thread. */
	protected abstract void later(Runnable task, long delayNanos);

	/** Returns the number on which the order of unmodifiable sets and maps depends. */
	protected abstract int order();

	/** Returns the pool for tasks without an executor. */
	protected abstract ForkJoinPool pool();

	/**
	 * Returns the disk of the current process, or {@code null} if it uses the real one.
	 */
	protected abstract @Nullable FileSystem disk();

	/** Ends the current process. */
	protected abstract void end(int status);

	private static @Nullable Surroundings here() {
		Surroundings world = simulated;
		return (world != null && world.initialising == 0 && world.isHere()) ? world : null;
	}

	/**
	 * Called when a class is initialised. This happens in the first simulation that uses
	 * it, and must not influence that simulation.
	 */
	public static void beginClass() {
		Surroundings world = simulated;
		if (world != null && world.isHere()) {
			world.initialising++;
		}
	}

	public static void endClass() {
		Surroundings world = simulated;
		if (world != null && world.isHere()) {
			world.initialising--;
		}
	}

	public static long nanoTime() {
		Surroundings world = here();
		return (world != null) ? world.nanos() : System.nanoTime();
	}

	public static long currentTimeMillis() {
		Surroundings world = here();
		return (world != null) ? Math.floorDiv(world.clock(), 1_000_000L) : System.currentTimeMillis();
	}

	/**
	 * Returns the nanoseconds since the given number of seconds after 1970, as requested
	 * by the JDK's clocks.
	 */
	public static long nanoTimeAdjustment(long seconds, long real) {
		Surroundings world = here();
		return (world != null) ? world.clock() - seconds * 1_000_000_000L : real;
	}

	public static long setOrder(long real) {
		Surroundings world = here();
		return (world != null) ? world.order() & 0xFFFF_FFFFL : real;
	}

	public static boolean setOrder(boolean real) {
		Surroundings world = here();
		return (world != null) ? (world.order() & 1) == 0 : real;
	}

	public static ForkJoinPool pool(ForkJoinPool real) {
		Surroundings world = here();
		return (world != null) ? world.pool() : real;
	}

	public static Executor pool(Executor real) {
		Surroundings world = here();
		return (world != null) ? world.pool() : real;
	}

	public static long getAndAdd(AtomicLong seeds, long step) {
		Surroundings world = here();
		return (world != null) ? world.threadSeed() : seeds.getAndAdd(step);
	}

	/** Returns zero in a simulation, as real thread ids depend on earlier ones. */
	@SuppressWarnings("deprecation")
	public static long threadId(Thread thread) {
		return (here() != null) ? 0 : thread.getId();
	}

	public static Thread thread(Thread real) {
		Surroundings world = here();
		return (world != null) ? world.newThread(real) : real;
	}

	/** Ignores the request, as all simulated threads are daemons. */
	public static void setDaemon(Thread thread, boolean daemon) {
		if (here() == null) {
			thread.setDaemon(daemon);
		}
	}

	/**
	 * Keeps the objects of soft references, because it is not deterministic when the JVM
	 * clears them.
	 */
	public static <T> SoftReference<T> softReference(SoftReference<T> real) {
		Surroundings world = here();
		if (world != null) {
			world.remembered.add(real.get());
		}
		return real;
	}

	public static Random random(Random real) {
		Surroundings world = here();
		if (world != null) {
			real.setSeed(world.chance());
		}
		return real;
	}

	/**
	 * Replaces the random generator. Code may keep it in a static field, so it has to
	 * work for real threads and for all simulations.
	 */
	public static SecureRandom secureRandom(SecureRandom real) {
		return new SimulatedSecureRandom(real);
	}

	public static UUID randomUUID() {
		Surroundings world = here();
		return (world != null) ? new UUID(world.chance() & ~0xF000L | 0x4000L, world.chance() >>> 2 | Long.MIN_VALUE)
				: UUID.randomUUID();
	}

	/**
	 * Lets other threads run occasionally. As only one thread runs at a time, a spinning
	 * thread would wait for changes that can't happen. Most loops end quickly, so this is
	 * not done in every call.
	 */
	public static void onSpinWait() {
		Surroundings world = here();
		if (world == null) {
			Thread.onSpinWait();
		}
		else if (++world.spins % SPINS == 0) {
			Thread.yield();
		}
	}

	public static Path of(String first, String... more) {
		Surroundings world = here();
		FileSystem disk = (world != null) ? world.disk() : null;
		return (disk != null) ? disk.getPath(first, more) : Path.of(first, more);
	}

	public static Path of(URI uri) {
		return Path.of(uri);
	}

	public static void exit(int status) {
		Surroundings world = here();
		if (world == null) {
			System.exit(status);
		}
		else {
			world.end(status);
			while (true) {
				LockSupport.park();
			}
		}
	}

	public static void sleep(long millis) throws InterruptedException {
		sleep(millis, 0);
	}

	public static void sleep(Duration time) throws InterruptedException {
		sleep(time.toMillis(), time.toNanosPart() % 1_000_000);
	}

	public static void sleep(long millis, int nanos) throws InterruptedException {
		long end = nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis) + nanos;
		while (end - nanoTime() > 0) {
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
			LockSupport.parkNanos(end - nanoTime());
		}
	}

	public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
		Surroundings world = here();
		if (world == null) {
			return future.orTimeout(time, unit);
		}
		world.later(() -> future.completeExceptionally(new TimeoutException()), unit.toNanos(time));
		return future;
	}

	public static <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, long time,
			TimeUnit unit) {
		Surroundings world = here();
		if (world == null) {
			return future.completeOnTimeout(value, time, unit);
		}
		world.later(() -> future.complete(value), unit.toNanos(time));
		return future;
	}

	public static Executor delayedExecutor(long time, TimeUnit unit) {
		Surroundings world = here();
		return (world != null) ? (task) -> world.later(task, unit.toNanos(time))
				: CompletableFuture.delayedExecutor(time, unit);
	}

	public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
		Surroundings world = here();
		return (world != null) ? (task) -> world.later(() -> executor.execute(task), unit.toNanos(time))
				: CompletableFuture.delayedExecutor(time, unit, executor);
	}

	private static final class SimulatedSecureRandom extends SecureRandom {

		private static final long serialVersionUID = 1L;

		private final SecureRandom real;

		SimulatedSecureRandom(SecureRandom real) {
			super(null, null);
			this.real = real;
		}

		@Override
		public void nextBytes(byte[] bytes) {
			Surroundings world = here();
			if (world != null) {
				new Random(world.chance()).nextBytes(bytes);
			}
			else {
				this.real.nextBytes(bytes);
			}
		}

	}

}
