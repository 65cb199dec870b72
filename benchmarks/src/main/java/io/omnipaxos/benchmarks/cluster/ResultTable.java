package io.omnipaxos.benchmarks.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.benchmarks.system.SystemKind;

/** Prints measurements in Markdown, with the best round of each system and workload. */
final class ResultTable {

	private static final String HEAD = """
			| system | durable | operation | K | per second | p50 us | p99 us | p99.9 us | CPU s per million | flushes/s | failed |
			|---|---|---|--:|--:|--:|--:|--:|--:|--:|--:|
			""";

	private static final String THREADS_HEAD = """
			| system | operation | K | CPU us for each, by thread |
			|---|---|--:|---|
			""";

	private final List<Measurement> measurements;

	ResultTable(List<Measurement> measurements) {
		this.measurements = List.copyOf(measurements);
	}

	String markdown() {
		return best().map(ResultTable::line).collect(Collectors.joining("\n", HEAD, "\n"));
	}

	/** Returns the processor times for the same rows. */
	String threads() {
		return best()
			.map((best) -> "| %s | %s | %s | %s |".formatted(best.kind().title(), best.operation(),
					best.workload().outstanding(), best.threads().perEntry(best.sample().entries())))
			.collect(Collectors.joining("\n", THREADS_HEAD, "\n"));
	}

	private Stream<Measurement> best() {
		return this.measurements.stream()
			.map(this::best)
			.distinct()
			.sorted(Comparator.comparing((Measurement best) -> !best.kind().isDurable())
				.thenComparing(Measurement::operation)
				.thenComparing((best) -> best.workload().outstanding())
				.thenComparing((best) -> -best.sample().perSecond()));
	}

	private Measurement best(Measurement like) {
		return this.measurements.stream()
			.filter((other) -> other.kind() == like.kind() && other.operation() == like.operation()
					&& other.workload().equals(like.workload()))
			.max(Comparator.comparingDouble((other) -> other.sample().perSecond()))
			.orElseThrow();
	}

	static String line(Measurement measurement) {
		Sample sample = measurement.sample();
		String flushes = measurement.flushesPerSecond().isPresent()
				? String.format(Locale.ROOT, "%,.0f", measurement.flushesPerSecond().getAsDouble()) : "?";
		return String.format(Locale.ROOT, "| %s | %s | %s | %d | %,.0f | %,.0f | %,.0f | %,.0f | %,.1f | %s | %d |",
				measurement.kind().title(), measurement.kind().isDurable() ? "yes" : "no", measurement.operation(),
				measurement.workload().outstanding(), sample.perSecond(), sample.p50(), sample.p99(), sample.p999(),
				measurement.cpuPerEntry(), flushes, sample.failures());
	}

}
