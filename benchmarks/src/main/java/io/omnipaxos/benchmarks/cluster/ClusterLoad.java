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
 * One measurement of a cluster. The concurrent requests are divided among some of its
 * nodes, as if each client stayed with one of them. If there are fewer requests than
 * nodes, these take turns of equal length.
 */
final class ClusterLoad {

	private final ClusterProcesses cluster;

	private final List<NodeProcess> loaded;

	private final DiskFlushes disk;

	private final Histogram latencies = new Histogram(2);

	private double seconds;

	private long failures;

	private Duration cpu = Duration.ZERO;

	private ThreadTimes threads = new ThreadTimes(Map.of());

	private OptionalDouble flushes = OptionalDouble.empty();

	ClusterLoad(ClusterProcesses cluster, List<NodeProcess> loaded, DiskFlushes disk) {
		this.cluster = cluster;
		this.loaded = loaded;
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

	/** Runs the load. The turns share the times, which are rounded up to seconds. */
	Measurement measure(SystemKind kind, Operation operation, Workload workload, int warmupSeconds, int measuredSeconds)
			throws IOException {
		List<List<Integer>> turns = turns(workload.outstanding(), this.loaded.size());
		int warmup = (warmupSeconds + turns.size() - 1) / turns.size();
		int measured = (measuredSeconds + turns.size() - 1) / turns.size();
		String order = (operation == Operation.READ) ? Protocol.READ : Protocol.RUN;
		for (List<Integer> shares : turns) {
			List<NodeProcess> busy = new ArrayList<>();
			for (int i = 0; i < shares.size(); i++) {
				if (shares.get(i) > 0) {
					NodeProcess node = this.loaded.get(i);
					node.order(
							"%s %s %s %s %s".formatted(order, shares.get(i), workload.entryBytes(), warmup, measured));
					busy.add(node);
				}
			}
			busy.forEach((node) -> node.await(Protocol.MEASURING, warmup));
			countCosts(() -> busy.forEach((node) -> node.await(Protocol.MEASURED, measured)));
			collectResults(busy);
		}
		return new Measurement(kind, operation, workload, Sample.of(this.latencies, this.seconds, this.failures),
				this.cpu.toNanos() / 1e9, this.flushes, this.threads);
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
