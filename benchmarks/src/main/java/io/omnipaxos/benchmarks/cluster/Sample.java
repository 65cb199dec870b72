package io.omnipaxos.benchmarks.cluster;

import java.util.Arrays;

import org.HdrHistogram.Histogram;

/**
 * Throughput and latencies of a load.
 *
 * @param entries number of decided entries
 * @param seconds duration
 * @param p50 median latency, in microseconds
 * @param p99 99th percentile of the latency, in microseconds
 * @param failures number of appends that failed and were repeated
 */
record Sample(long entries, double seconds, double p50, double p99, long failures) {

	static Sample of(Histogram nanos, double seconds, long failures) {
		return new Sample(nanos.getTotalCount(), seconds, nanos.getValueAtPercentile(50) / 1e3,
				nanos.getValueAtPercentile(99) / 1e3, failures);
	}

	double perSecond() {
		return this.entries / this.seconds;
	}

	String format() {
		return "%s %s %s %s %s".formatted(this.entries, this.seconds, this.p50, this.p99, this.failures);
	}

	static Sample parse(String text) {
		double[] values = Arrays.stream(text.strip().split(" ")).mapToDouble(Double::parseDouble).toArray();
		return new Sample((long) values[0], values[1], values[2], values[3], (long) values[4]);
	}

}
