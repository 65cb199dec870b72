package io.omnipaxos.benchmarks.cluster;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * How steady a load was.
 *
 * @param completed for each round, the requests that were completed in each second
 */
record Rounds(List<List<Long>> completed) {

	private static final int WINDOW = 5;

	/** Returns the rates of the rounds. */
	DoubleSummaryStatistics rates() {
		return this.completed.stream().mapToDouble(Rounds::mean).summaryStatistics();
	}

	/** Returns the lowest rate of five seconds in a row, if a round was that long. */
	OptionalDouble worstFiveSeconds() {
		return this.completed.stream()
			.flatMapToDouble((round) -> IntStream.rangeClosed(WINDOW, round.size())
				.mapToDouble((end) -> mean(round.subList(end - WINDOW, end))))
			.min();
	}

	private static double mean(List<Long> seconds) {
		return seconds.stream().mapToLong(Long::longValue).average().orElseThrow();
	}

}
