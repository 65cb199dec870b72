package io.omnipaxos.benchmarks.store;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;

/**
 * One measurement.
 *
 * @param processor time that all nodes together have used
 * @param written bytes that an average node has written to files and sockets
 * @param stored its share of the bytes that the disks have received
 */
record Round(Calls calls, Duration time, Duration processor, long written, long stored) {

	static final String HEADER = """
			| keys | requests | system | a second | rounds | p99 ms | longest ms | CPU us | kB written | kB to disk | failed |
			|--:|---|---|--:|--:|--:|--:|--:|--:|--:|--:|""";

	static Round of(Nodes nodes, Callable<Calls> load) throws Exception {
		Duration processor = nodes.processorTime();
		long written = nodes.written();
		long stored = Nodes.stored();
		long began = System.nanoTime();
		Calls calls = load.call();
		return new Round(calls, Duration.ofNanos(System.nanoTime() - began), nodes.processorTime().minus(processor),
				nodes.written() - written, Nodes.stored() - stored);
	}

	double rate() {
		return this.calls.done() * 1e9 / this.time.toNanos();
	}

	/** Has the medians of rounds, but the longest call and the failures of all. */
	static String line(Keys keys, String requests, String system, List<Round> rounds) {
		double[] rates = sorted(rounds, Round::rate);
		int middle = rounds.size() / 2;
		int last = rounds.size() - 1;
		return String.format(Locale.ROOT,
				"| %,d | %s | %s | %,.0f | %,.0f to %,.0f | %.1f | %,.0f | %,.0f | %.2f | %.2f | %d |", keys.count(),
				requests, system, rates[middle], rates[0], rates[last],
				sorted(rounds, (round) -> round.calls().p99Nanos() / 1e6)[middle],
				sorted(rounds, (round) -> round.calls().longestNanos() / 1e6)[last],
				sorted(rounds, (round) -> round.processor().toNanos() / 1e3 / round.calls().done())[middle],
				sorted(rounds, (round) -> round.written() / 1e3 / round.calls().done())[middle],
				sorted(rounds, (round) -> round.stored() / 1e3 / round.calls().done())[middle],
				rounds.stream().mapToLong((round) -> round.calls().failed()).sum());
	}

	private static double[] sorted(List<Round> rounds, ToDoubleFunction<Round> figure) {
		return rounds.stream().mapToDouble(figure).sorted().toArray();
	}

}
