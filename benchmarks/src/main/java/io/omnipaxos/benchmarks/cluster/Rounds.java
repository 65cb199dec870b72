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

	/** A smaller gain is within the noise of a quiet machine. */
	private static final double RISE = 1.05;

	/** Returns whether the last round was clearly faster than all before it. */
	boolean isRising() {
		int last = this.completed.size() - 1;
		return mean(this.completed.get(last)) > RISE * new Rounds(this.completed.subList(0, last)).rates().getMax();
	}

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
