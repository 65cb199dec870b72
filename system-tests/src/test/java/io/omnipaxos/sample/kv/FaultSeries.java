package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import io.omnipaxos.test.internal.Effort;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults one after the other, each at least once, and a report on their effects. */
final class FaultSeries {

	private static final long SEED = Long.getLong("omnipaxos.faults.seed", System.currentTimeMillis());

	private final List<Fault> faults;

	/**
	 * Creates a series.
	 * @param faults the faults, in an order that depends on the seed
	 */
	FaultSeries(List<Fault> faults) {
		this.faults = faults;
	}

	/** Runs the series on a cluster, with a report that has the name of its directory. */
	void run(SampleCluster cluster, String name) throws IOException {
		Random random = new Random(SEED);
		int nodes = cluster.nodes().size();
		FaultReport report = new FaultReport(Path.of(System.getProperty("sample.reports"), name + "-nodes.md"),
				"Faults of a cluster of " + nodes);
		try {
			FaultRun run = new FaultRun(cluster, SEED, report);
			run.run(Faults.none());
			run.noteFootprint();
			for (int pass = 0; pass < Effort.factor(); pass++) {
				for (Fault fault : shuffled(nodes, random)) {
					run.run(fault);
				}
			}
			run.run(Faults.none());
			run.nothingIsLeftBehind();
		}
		finally {
			report.close(SEED);
		}
	}

	/**
	 * Without more {@link Effort}, five nodes only get the faults that three can't have.
	 */
	private List<Fault> shuffled(int nodes, Random random) {
		boolean all = nodes <= 3 || Effort.factor() > 1;
		List<Fault> some = new ArrayList<>(this.faults.stream()
			.filter((fault) -> fault.leastNodes() <= nodes && (all || fault.leastNodes() > 3))
			.toList());
		assertThat(some).as("faults for %s nodes", nodes).isNotEmpty();
		Collections.shuffle(some, random);
		return some;
	}

}
