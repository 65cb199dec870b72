package io.omnipaxos.sample.kv;

import java.io.IOException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Causes each fault. The system property {@code omnipaxos.faults.seed} sets the order.
 * The report is in {@code target/faults-3-nodes.md} and {@code target/faults-5-nodes.md}.
 */
@Tag("long")
class FaultsIT {

	@ParameterizedTest
	@ValueSource(ints = { 3, 5 })
	void nothingIsLostDoubledOrShownWrongly(int nodes) throws IOException {
		String name = "faults-" + nodes;
		try (SampleCluster cluster = SampleCluster.fragile(name, nodes, "--omnipaxos.limits.cache=1MB")) {
			new FaultSeries(Faults.all()).run(cluster, name);
		}
	}

}
