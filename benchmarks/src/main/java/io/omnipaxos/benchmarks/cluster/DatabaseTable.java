package io.omnipaxos.benchmarks.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import io.omnipaxos.benchmarks.system.SystemKind;

/** The results of {@link DatabaseBenchmark}, with the best round of each workload. */
final class DatabaseTable {

	private static final String HEAD = """
			| system | instances | commit delay ms | K | requests/s | times plain inserts | p50 us | p99 us | failed |
			|---|--:|--:|--:|--:|--:|--:|--:|--:|
			""";

	private final List<Row> rows = new ArrayList<>();

	private final List<String> idle = new ArrayList<>();

	void add(Row row) {
		this.rows.removeIf((other) -> other.measuresTheSameAs(row) && other.perSecond() < row.perSecond());
		if (this.rows.stream().noneMatch(row::measuresTheSameAs)) {
			this.rows.add(row);
		}
	}

	void addIdle(int instances, int logs, double queriesPerSecond) {
		this.idle.add(String.format(Locale.ROOT, "%n%d idle instances with %d logs: %.1f queries a second%n", instances,
				logs, queriesPerSecond));
	}

	String markdown() {
		return this.rows.stream()
			.sorted(Comparator.comparingInt(Row::delayMillis).thenComparingInt((row) -> row.workload().outstanding()))
			.map(this::line)
			.collect(Collectors.joining("\n", HEAD, "\n" + String.join("", this.idle)));
	}

	String line(Row row) {
		String ratio = this.rows.stream()
			.filter((other) -> other.kind() == SystemKind.PLAIN_INSERTS && other.delayMillis() == row.delayMillis()
					&& other.workload().outstanding() == row.workload().outstanding())
			.findFirst()
			.map((inserts) -> String.format(Locale.ROOT, "%.2f", row.perSecond() / inserts.perSecond()))
			.orElse("?");
		return String.format(Locale.ROOT, "| %s | %d | %d | %d | %,.0f | %s | %,.0f | %,.0f | %d |", row.kind().title(),
				row.workload().nodes(), row.delayMillis(), row.workload().outstanding(), row.perSecond(), ratio,
				row.highest(Sample::p50), row.highest(Sample::p99),
				row.samples().stream().mapToLong(Sample::failures).sum());
	}

	/**
	 * Result of a system in a round.
	 *
	 * @param kind system
	 * @param workload load of all instances together
	 * @param delayMillis delay of each flush of the database
	 * @param samples result of each instance with a load
	 */
	record Row(SystemKind kind, Workload workload, int delayMillis, List<Sample> samples) {

		double perSecond() {
			return this.samples.stream().mapToDouble(Sample::perSecond).sum();
		}

		double highest(ToDoubleFunction<Sample> latency) {
			return this.samples.stream().mapToDouble(latency).max().orElseThrow();
		}

		boolean measuresTheSameAs(Row other) {
			return this.kind == other.kind && this.workload.equals(other.workload)
					&& this.delayMillis == other.delayMillis;
		}

	}

}
