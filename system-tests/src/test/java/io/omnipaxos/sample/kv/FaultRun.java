package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Injects one fault after the other into a cluster, while clients use all nodes. Checks
 * after each that no data are lost, duplicated or wrong, and that the cluster has
 * recovered.
 */
final class FaultRun {

	/** Leaves processor time for others than the clients. */
	private static final Duration CLIENT_PAUSE = Duration.ofMillis(10);

	private static final int SOME_WRITES = 50;

	/** Unused threads and connections remain for a minute. */
	private static final Duration CALM = Duration.ofMinutes(3);

	/** Checks so rarely that this needs no additional threads. */
	private static final Duration GLANCE = Duration.ofSeconds(20);

	private final SampleCluster cluster;

	private final long seed;

	private final Random random;

	private final FaultReport report;

	private final List<Footprint> before = new ArrayList<>();

	private int number;

	private long logEnd;

	private long reservations;

	FaultRun(SampleCluster cluster, long seed, FaultReport report) {
		this.cluster = cluster;
		this.seed = seed;
		this.random = new Random(seed);
		this.report = report;
	}

	/** Runs a single fault. */
	void run(Fault fault) throws IOException {
		this.number++;
		System.out.printf("%d. %s%n", this.number, fault.name());
		KvWorkload workload = new KvWorkload(this.cluster.nodes(), this.seed + this.number, CLIENT_PAUSE);
		long begun = System.nanoTime();
		long over;
		Reservations reservations = new Reservations(this.cluster, "run-%d-%d".formatted(this.seed, this.number));
		try (reservations; workload) {
			workload.awaitWrites(SOME_WRITES);
			Fault.Relief relief = fault.strike().on(this.cluster, this.random);
			Pause.of(fault.length());
			relief.come();
			over = System.nanoTime();
			this.cluster.nodes().forEach(SampleNode::awaitHealthy);
			this.report.healthyAfter(Duration.ofNanos(System.nanoTime() - over));
			workload.awaitWrites(SOME_WRITES);
		}
		this.reservations += reservations.check();
		this.logEnd = LogCheck.check(this.cluster, workload.history(), this.logEnd);
		everyNodeTakesAWrite();
		this.report.add(this.cluster.nodes().size(), fault, workload, Duration.ofNanos(System.nanoTime() - begun));
	}

	/** No write of a workload has a negative value. */
	private void everyNodeTakesAWrite() throws IOException {
		for (SampleNode node : this.cluster.nodes()) {
			node.client().put("calm", -(10 * this.number + this.cluster.pidOf(node))).ok();
		}
	}

	/** Records the resources of the nodes, for a comparison at the end. */
	void noteFootprint() throws IOException {
		for (SampleNode node : this.cluster.nodes()) {
			this.before.add(Footprint.of(node));
		}
	}

	/** Checks that the idle nodes do not use more resources than before. */
	void nothingIsLeftBehind() {
		Footprint most = this.before.stream().reduce(Footprint::or).orElseThrow();
		for (SampleNode node : this.cluster.nodes()) {
			KvClient client = node.client();
			Footprint now = await().atMost(CALM)
				.pollInterval(GLANCE)
				.until(() -> Footprint.of(node, client),
						(footprint) -> footprint.excessOver(most, this.reservations).isEmpty());
			this.report.footprint(this.cluster.pidOf(node), this.before.get(this.cluster.pidOf(node) - 1), now);
		}
		assertThat(this.cluster.links().connections())
			.allSatisfy((way, count) -> assertThat(count).as(way).isBetween(1, 2));
	}

}
