package io.omnipaxos.benchmarks.store;

import org.HdrHistogram.Histogram;

/**
 * What the callers of one round have seen.
 *
 * @param done number of calls that have succeeded
 */
public record Calls(long done, long failed, long p99Nanos, long longestNanos) {

	public static Calls of(Histogram nanos, long failed) {
		return new Calls(nanos.getTotalCount(), failed, nanos.getValueAtPercentile(99), nanos.getMaxValue());
	}

}
