package io.omnipaxos.benchmarks.cluster;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints measurements in Markdown. */
final class ResultTable {

	private static final String HEAD = """
			| system | nodes | durable | operation | callers | per second | rounds | worst 5 s | p50 ms | p99 ms | CPU us | flushes/s | failed |
			|---|--:|---|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|
			""";

	private static final String THREADS_HEAD = """
			| system | operation | callers | CPU us for each, by thread |
			|---|---|--:|---|
			""";

	private final List<Measurement> measurements;

	ResultTable(List<Measurement> measurements) {
		this.measurements = List.copyOf(measurements);
	}

	String markdown() {
		return rows().map(ResultTable::line).collect(Collectors.joining("\n", HEAD, "\n"));
	}

	/** Returns the processor times for the same rows. */
	String threads() {
		return rows()
			.map((row) -> "| %s | %s | %s | %s |".formatted(row.kind().title(), row.operation(),
					row.workload().outstanding(), row.threads().perEntry(row.sample().entries())))
			.collect(Collectors.joining("\n", THREADS_HEAD, "\n"));
	}

	private Stream<Measurement> rows() {
		return this.measurements.stream()
			.sorted(Comparator.comparing((Measurement row) -> !row.kind().isDurable())
				.thenComparing(Measurement::operation)
				.thenComparing((row) -> row.workload().outstanding())
				.thenComparing((row) -> -row.sample().perSecond()));
	}

	static String line(Measurement row) {
		Sample sample = row.sample();
		DoubleSummaryStatistics rounds = row.rounds().rates();
		return String.format(Locale.ROOT,
				"| %s | %d | %s | %s | %d | %,.0f | %,.0f to %,.0f | %s | %,.1f | %,.1f | %,.1f | %s | %d |",
				row.kind().title(), row.workload().nodes(), row.kind().isDurable() ? "yes" : "no", row.operation(),
				row.workload().outstanding(), sample.perSecond(), rounds.getMin(), rounds.getMax(),
				rate(row.rounds().worstFiveSeconds()), sample.p50() / 1e3, sample.p99() / 1e3, row.cpuPerEntry(),
				rate(row.flushesPerSecond()), sample.failures());
	}

	private static String rate(OptionalDouble perSecond) {
		return perSecond.isPresent() ? String.format(Locale.ROOT, "%,.0f", perSecond.getAsDouble()) : "?";
	}

}
