package io.omnipaxos.benchmarks.database;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.benchmarks.cluster.DelayingRelay;
import io.omnipaxos.test.FreePorts;

/**
 * Compares three instances in this process with three that use other libraries. The first
 * argument is the seconds of a measurement, which follows a warm-up. The others are
 * distances of the database, in milliseconds each way.
 */
public final class LibrariesBenchmark {

	private static final int INSTANCES = 3;

	private static final int WARM_UP_SECONDS = 3;

	private static final List<Integer> CALLERS = List.of(64, 1);

	private static final Executor THREADS = (task) -> new Thread(task).start();

	private final CountingDatabase database = CountingDatabase.start();

	private final int seconds;

	private LibrariesBenchmark(int seconds) {
		this.seconds = seconds;
	}

	public static void main(String[] arguments) throws IOException {
		if (!String.join(" ", arguments).matches("([1-9][0-9]{0,3}( [0-9]{1,2})*)?")) {
			System.err
				.println("Give the seconds of a measurement, and distances in ms: benchmarks/run database 10 0 1");
			System.exit(2);
		}
		List<Integer> numbers = Stream.of(arguments).map(Integer::valueOf).toList();
		for (int distance : (numbers.size() > 1) ? numbers.subList(1, numbers.size()) : List.of(0, 1)) {
			new LibrariesBenchmark(numbers.isEmpty() ? 10 : numbers.get(0)).compare(distance);
		}
	}

	private void compare(int distance) throws IOException {
		String url = this.database.url();
		OtherInstances.createTables(this.database.jdbc());
		int port = URI.create(url.substring("jdbc:".length())).getPort();
		int relayPort = FreePorts.take();
		String used = (distance > 0) ? url.replace(":" + port, ":" + relayPort) : url;
		DelayingRelay relay = new DelayingRelay(relayPort, port, Duration.ofMillis(distance));
		try (relay) {
			// The second system finds the driver's code compiled.
			Map<String, Result> ours = measureAll(() -> OurInstances.start(used));
			Map<String, Result> others = measureAll(() -> OtherInstances.start(used));
			System.out.printf("%n| %s ms away | callers | our calls/s | theirs | our statements a call | theirs |%n",
					distance);
			System.out.println("|---|--:|--:|--:|--:|--:|");
			ours.forEach((row, our) -> {
				Result other = Objects.requireNonNull(others.get(row));
				System.out.printf(Locale.ROOT, "| %s | %,.0f | %,.0f | %.1f | %.1f |%n", row, our.perSecond(),
						other.perSecond(), our.statements(), other.statements());
			});
		}
	}

	private Map<String, Result> measureAll(Supplier<Instance> system) {
		List<Instance> instances = new ArrayList<>();
		Map<String, Result> results = new LinkedHashMap<>();
		try {
			Stream.generate(system).limit(INSTANCES).forEach(instances::add);
			for (Operation operation : Operation.values()) {
				for (int callers : CALLERS) {
					List<Runnable> calls = IntStream.range(0, callers)
						.mapToObj((caller) -> operation.callAt(instances.get(caller % INSTANCES)))
						.toList();
					warmUp(calls);
					results.put(operation + " | " + callers, measure(calls, this.seconds));
				}
			}
			return results;
		}
		finally {
			instances.forEach((instance) -> instance.stop().run());
		}
	}

	/** Calls until the compilers take less than a tenth of a core, or for a minute. */
	private void warmUp(List<Runnable> calls) {
		CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
		for (int passed = 0; passed < 60; passed += WARM_UP_SECONDS) {
			long before = compilers.getTotalCompilationTime();
			measure(calls, WARM_UP_SECONDS);
			if (compilers.getTotalCompilationTime() - before < TimeUnit.SECONDS.toMillis(WARM_UP_SECONDS) / 10) {
				return;
			}
		}
	}

	private Result measure(List<Runnable> calls, int seconds) {
		long before = this.database.statements();
		long start = System.nanoTime();
		long end = start + TimeUnit.SECONDS.toNanos(seconds);
		List<CompletableFuture<Long>> counts = calls.stream()
			.map((call) -> CompletableFuture.supplyAsync(() -> repeat(call, end), THREADS))
			.toList();
		double count = counts.stream().mapToLong(CompletableFuture::join).sum();
		return new Result(count * 1e9 / (System.nanoTime() - start), (this.database.statements() - before) / count);
	}

	private static long repeat(Runnable call, long end) {
		long count = 0;
		do {
			call.run();
			count++;
		}
		while (System.nanoTime() - end < 0);
		return count;
	}

	private record Result(double perSecond, double statements) {
	}

}
