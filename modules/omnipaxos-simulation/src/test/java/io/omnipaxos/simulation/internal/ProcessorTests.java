package io.omnipaxos.simulation.internal;

import java.io.FilterOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.simulation.internal.jvm.Installation;
import io.omnipaxos.simulation.internal.jvm.Processor;
import io.omnipaxos.simulation.internal.jvm.Surroundings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProcessorTests {

	private static final long HOUR = TimeUnit.HOURS.toNanos(1);

	@Test
	void sameSeedGivesTheSameLife() {
		List<String> once = live(1);
		assertThat(once).hasSizeGreaterThan(100);
		assertThat(live(1)).isEqualTo(once);
		assertThat(live(2)).isNotEqualTo(once);
	}

	@Test
	void itMakesNoDifferenceWhatTheRealWorldPrintsMeanwhile() throws InterruptedException {
		Installation.ensure();
		PrintStream out = new PrintStream(OutputStream.nullOutputStream());
		List<Integer> alone = print(out);
		AtomicBoolean over = new AtomicBoolean();
		Thread real = new Thread(() -> {
			while (!over.get()) {
				out.println("real");
			}
		});
		real.start();
		try {
			assertThat(print(out)).isEqualTo(alone);
		}
		finally {
			over.set(true);
			real.join();
		}
	}

	@Test
	@Tag("full")
	void itMakesNoDifferenceHowLongTheRealWorldFlushes() throws InterruptedException {
		Installation.ensure();
		CountDownLatch flushing = new CountDownLatch(1);
		PrintStream out = new PrintStream(new FilterOutputStream(OutputStream.nullOutputStream()) {

			@Override
			public void flush() {
				flushing.countDown();
				sleep(3);
			}

		});
		List<Integer> alone = print(out);
		Thread real = new Thread(out::flush);
		real.start();
		flushing.await();

		assertThat(print(out)).isEqualTo(alone);
		real.join();
	}

	@Test
	@Tag("full")
	void aSimulatedThreadMaySleepWithAMonitorOfTheJdk() {
		Installation.ensure();
		List<String> events = Collections.synchronizedList(new ArrayList<>(List.of("first")));
		Processor processor = new Processor(1);
		processor.current().start("holder", () -> events.forEach((event) -> sleep(2)));
		processor.current().startIn(Duration.ofSeconds(1), "waiter", () -> events.add("second"));

		processor.run(() -> false, HOUR);

		assertThat(events).containsExactly("first", "second");
	}

	/** The JDK may keep remaining objects of a simulation permanently. */
	@Test
	void aWorldThatIsOverHoldsNoMemoryMore() {
		Installation.ensure();
		Processor processor = new Processor(1);
		List<WeakReference<Object>> made = new ArrayList<>();
		processor.current().start("thread", () -> {
			Object content = new Object();
			made.add(new WeakReference<>(content));
			Surroundings.softReference(new SoftReference<>(content));
		});
		processor.run(() -> false, HOUR);
		System.gc();
		assertThat(made.get(0).get()).isNotNull();

		processor.end();
		System.gc();
		assertThat(made.get(0).get()).isNull();
		// Prevents the simulation itself from being garbage collected before.
		assertThat(processor.now()).isPositive();
	}

	/** Returns the order in which threads print. */
	private static List<Integer> print(PrintStream out) {
		List<Integer> events = new ArrayList<>();
		Processor processor = new Processor(1);
		for (int i = 0; i < 5; i++) {
			int number = i;
			processor.current().start("thread-" + i, () -> {
				for (int turn = 0; turn < 1000; turn++) {
					out.println("simulated");
					events.add(number);
					Thread.yield();
				}
			});
		}
		processor.run(() -> false, HOUR);
		assertThat(events).hasSize(5000);
		return events;
	}

	/**
	 * Uses all kinds of waiting threads and all sources of randomness.
	 */
	private static List<String> live(long seed) {
		Installation.ensure();
		List<String> events = new ArrayList<>();
		Processor processor = new Processor(seed);
		processor.onFailure((thread, failure) -> events.add(thread + ": " + failure));
		Object monitor = new Object();
		BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(1);
		for (int i = 0; i < 5; i++) {
			int number = i;
			processor.current().start("thread-" + i, () -> {
				for (int turn = 0; turn < 10; turn++) {
					synchronized (monitor) {
						sleep(number + 1);
						events.add("%d has the monitor at %s".formatted(number, Instant.now()));
					}
					queue.offer(number);
					events.add("%d took %s".formatted(number, poll(queue)));
					events.add("%s %s %d %d".formatted(Set.of("a", "b", "c", "d"), UUID.randomUUID(),
							ThreadLocalRandom.current().nextInt(), new Random().nextInt()));
				}
			});
		}
		processor.current().start("futures", () -> {
			ExecutorService executor = Executors.newSingleThreadExecutor();
			CompletableFuture.supplyAsync(() -> "pool", executor).thenAcceptAsync(events::add).join();
			executor.shutdown();
			new CompletableFuture<String>().completeOnTimeout("timeout", 3, TimeUnit.SECONDS)
				.thenAccept(events::add)
				.join();
			events.add("end");
		});
		processor.run(() -> false, HOUR);
		assertThat(events).contains("pool", "timeout", "end");
		return events;
	}

	private static void sleep(long seconds) {
		try {
			TimeUnit.SECONDS.sleep(seconds);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Integer poll(BlockingQueue<Integer> queue) {
		try {
			return queue.poll(100, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
