package io.omnipaxos.benchmarks.capacity;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;

/**
 * Fills two instances on a database with workflows that rest in its table, and measures
 * them at a tenth of the number, and at the end.
 *
 * @param program the options and the class of an application that answers as
 * {@link Probes} does
 */
record TableRun(Kind kind, List<String> program, Path directory) {

	private static final int AT_ONCE = 2000;

	private static final int TRIES = 3;

	void run(int workflows, Consumer<Result> results) throws IOException, InterruptedException {
		try (DatabaseServer database = DatabaseServer.postgreSql(this.directory, FreePorts.take());
				Instance first = start("first", database)) {
			// The oldest instance writes the rows.
			CapacityRun.await("the first instance is up", first::isUp);
			try (Instance second = start("second", database)) {
				CapacityRun.await("the second instance is up", second::isUp);
				results.accept(measure(fill(0, workflows / 10, first, second), first, second, database));
				results.accept(measure(fill(workflows / 10, workflows, first, second), first, second, database));
				CapacityRun.await("all are counted", () -> second.call("/count?kind=" + this.kind) == workflows);
			}
		}
	}

	private Instance start(String name, DatabaseServer database, String... options) throws IOException {
		return new Instance(this.directory.resolve(name), FreePorts.take(),
				Stream.concat(Stream.of(options), this.program.stream()).toList(),
				List.of("--spring.datasource.url=" + database.url(), "--omnipaxos.cluster.discovery=database",
						"--omnipaxos.storage.jdbc.initialize-schema=always"));
	}

	private Fill fill(int from, int to, Instance first, Instance second) throws IOException, InterruptedException {
		first.call("/await?from=" + to);
		long begun = System.nanoTime();
		Duration ofFirst = first.processorTime();
		Duration ofSecond = second.processorTime();
		for (int added = from; added < to; added += AT_ONCE) {
			first.call("/start?kind=%s&from=%s&count=%s".formatted(this.kind, added, Math.min(to - added, AT_ONCE)));
		}
		CapacityRun.await("the workflows rest", () -> first.call("/settled") == 1);
		return new Fill(to, (to - from) * 1_000_000_000L / (System.nanoTime() - begun),
				first.processorTime().minus(ofFirst).dividedBy(to - from),
				second.processorTime().minus(ofSecond).dividedBy(to - from));
	}

	private Result measure(Fill fill, Instance first, Instance second, DatabaseServer database)
			throws IOException, InterruptedException {
		Duration page = Duration.ofNanos(first.call("/page"));
		Duration answer = Duration.ofNanos(second.call("/answer?from=" + fill.workflows()));
		List<Long> heaps = new ArrayList<>();
		List<Duration> starts = new ArrayList<>();
		List<Duration> costs = new ArrayList<>();
		for (int i = 0; i < TRIES; i++) {
			heaps.add(Math.max(first.call("/heap"), second.call("/heap")));
			long begun = System.nanoTime();
			try (Instance third = start("third", database, Instance.FIRST_COMPILER)) {
				CapacityRun.await("a third instance knows the first workflow",
						() -> third.isUp() && third.call("/known?id=%s-0".formatted(this.kind)) == 1);
				starts.add(Duration.ofNanos(System.nanoTime() - begun));
				costs.add(third.processorTime());
			}
		}
		return new Result(fill, first.call("/stored"), median(heaps), median(starts), median(costs), page, answer);
	}

	private static <T extends Comparable<T>> T median(List<T> values) {
		return values.stream().sorted().toList().get(values.size() / 2);
	}

	/**
	 * How the workflows were added since the previous number.
	 *
	 * @param rate workflows a second
	 * @param ofFirst processor time for each workflow, of the instance that starts them
	 */
	record Fill(int workflows, long rate, Duration ofFirst, Duration ofSecond) {
	}

	/**
	 * What was measured after a fill. The heap and the times are medians.
	 *
	 * @param stored bytes of the tables of workflows, with their indexes
	 * @param heap bytes that the fuller instance used after a collection
	 * @param start time until a new instance answered
	 * @param startCost processor time of that instance until then
	 * @param page time of the queries for the console's overview and its latest workflows
	 * @param answer time from an answer to the next step of a workflow in the table;
	 * negative if none was there
	 */
	record Result(Fill fill, long stored, long heap, Duration start, Duration startCost, Duration page,
			Duration answer) {

		static final String COLUMNS = "workflows | added a second | processor time of each on the two instances, ms"
				+ " | table, MB | heap, MB | start, s | its processor time, s | first page, ms | answer, ms";

		int workflows() {
			return this.fill.workflows();
		}

		String cells() {
			return String.format(Locale.ROOT, "%,d | %,d | %.3f + %.3f | %,d | %d | %.1f | %.1f | %d | %s", workflows(),
					this.fill.rate(), this.fill.ofFirst().toNanos() / 1e6, this.fill.ofSecond().toNanos() / 1e6,
					this.stored >> 20, this.heap >> 20, this.start.toMillis() / 1e3, this.startCost.toMillis() / 1e3,
					this.page.toMillis(), this.answer.isNegative() ? "" : this.answer.toMillis());
		}

	}

}
