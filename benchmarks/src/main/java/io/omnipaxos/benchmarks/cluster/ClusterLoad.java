package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;

import io.omnipaxos.benchmarks.system.SystemKind;
import org.HdrHistogram.Histogram;

/**
 * The rounds of one load on a cluster. The concurrent requests are divided among some of
 * its nodes, as if each client stayed with one of them. If there are fewer requests than
 * nodes, these take turns of equal length.
 */
final class ClusterLoad {

	private final ClusterProcesses cluster;

	private final Operation operation;

	private final Workload workload;

	private final DiskFlushes disk;

	private final Histogram latencies = new Histogram(2);

	private final List<List<Long>> rounds = new ArrayList<>();

	private double seconds;

	private long failures;

	private Duration cpu = Duration.ZERO;

	private ThreadTimes threads = new ThreadTimes(Map.of());

	private OptionalDouble flushes = OptionalDouble.empty();

	ClusterLoad(ClusterProcesses cluster, Operation operation, Workload workload, DiskFlushes disk) {
		this.cluster = cluster;
		this.operation = operation;
		this.workload = workload;
		this.disk = disk;
	}

	/** Returns, for each turn, the number of concurrent requests at each node. */
	static List<List<Integer>> turns(int outstanding, int nodes) {
		return IntStream.range(0, (outstanding < nodes) ? nodes : 1)
			.mapToObj((turn) -> IntStream.range(0, nodes)
				.mapToObj((node) -> (outstanding + (node + turn) % nodes) / nodes)
				.toList())
			.toList();
	}

	/** Runs a round. The turns share the times, which are rounded up to seconds. */
	void run(List<NodeProcess> loaded, int warmupSeconds, int measuredSeconds) throws IOException {
		List<Long> round = new ArrayList<>();
		List<List<Integer>> turns = turns(this.workload.outstanding(), loaded.size());
		int warmup = (warmupSeconds + turns.size() - 1) / turns.size();
		int measured = (measuredSeconds + turns.size() - 1) / turns.size();
		String order = (this.operation == Operation.READ) ? Protocol.READ : Protocol.RUN;
		for (List<Integer> shares : turns) {
			List<NodeProcess> busy = new ArrayList<>();
			for (int i = 0; i < shares.size(); i++) {
				if (shares.get(i) > 0) {
					NodeProcess node = loaded.get(i);
					node.order("%s %s %s %s %s".formatted(order, shares.get(i), this.workload.entryBytes(), warmup,
							measured));
					busy.add(node);
				}
			}
			busy.forEach((node) -> node.await(Protocol.MEASURING, warmup));
			countCosts(() -> round.addAll(awaitSeconds(busy, measured)));
			collectResults(busy);
		}
		this.rounds.add(round);
	}

	/** Returns the result of all rounds so far. */
	Measurement result(SystemKind kind) {
		return new Measurement(kind, this.operation, this.workload,
				Sample.of(this.latencies, this.seconds, this.failures), new Rounds(List.copyOf(this.rounds)),
				this.cpu.toNanos() / 1e9, this.flushes, this.threads);
	}

	/** Returns what the nodes have completed together, in each second. */
	private static List<Long> awaitSeconds(List<NodeProcess> busy, int seconds) {
		List<String[]> counts = busy.stream().map((node) -> node.await(Protocol.MEASURED, seconds).split(" ")).toList();
		return IntStream.range(0, seconds)
			.mapToObj((second) -> counts.stream().mapToLong((node) -> Long.parseLong(node[second])).sum())
			.toList();
	}

	private void countCosts(Runnable wait) throws IOException {
		Duration cpuBefore = this.cluster.cpu();
		ThreadTimes threadsBefore = this.cluster.threads();
		OptionalLong flushesBefore = this.disk.count();
		wait.run();
		this.cpu = this.cpu.plus(this.cluster.cpu().minus(cpuBefore));
		OptionalLong flushesAfter = this.disk.count();
		this.threads = this.threads.plus(this.cluster.threads().since(threadsBefore));
		if (flushesBefore.isPresent() && flushesAfter.isPresent()) {
			long more = flushesAfter.getAsLong() - flushesBefore.getAsLong();
			this.flushes = OptionalDouble.of(this.flushes.orElse(0) + (double) more);
		}
	}

	private void collectResults(List<NodeProcess> busy) {
		for (NodeProcess node : busy) {
			Sample sample = Sample.parse(node.await(Protocol.RESULT));
			this.seconds += sample.seconds() / busy.size();
			this.failures += sample.failures();
			this.latencies.add(HistogramText.parse(node.ask(Protocol.RECORDED)));
		}
	}

}
