package io.omnipaxos.benchmarks.cluster;

import java.util.OptionalDouble;

import io.omnipaxos.benchmarks.system.SystemKind;

/**
 * Result of a system in all rounds.
 *
 * @param kind system
 * @param operation what was measured
 * @param workload the workload
 * @param sample throughput and latencies
 * @param rounds throughput of each second
 * @param cpuSeconds processor time of all processes
 * @param flushes number of disk flushes
 * @param threads processor time of each thread
 */
record Measurement(SystemKind kind, Operation operation, Workload workload, Sample sample, Rounds rounds,
		double cpuSeconds, OptionalDouble flushes, ThreadTimes threads) {

	/** Returns the processor time of all processes per entry, in microseconds. */
	double cpuPerEntry() {
		return this.cpuSeconds * 1e6 / this.sample.entries();
	}

	OptionalDouble flushesPerSecond() {
		return this.flushes.isPresent() ? OptionalDouble.of(this.flushes.getAsDouble() / this.sample.seconds())
				: OptionalDouble.empty();
	}

}
