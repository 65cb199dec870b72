package io.omnipaxos.work;

import java.util.List;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

class FormatUpgradeTests {

	@Test
	void aNewTableHasLevelEightAlsoAfterASnapshotAndARestart() {
		try (WorkCluster cluster = new WorkCluster()) {
			patiently().until(() -> cluster.look(WorkTable::level) == Release.V0_0_8);
			answer(log(cluster, 0).snapshot(false));

			cluster.close(0);
			cluster.start(0, List.of());

			patiently().until(() -> answer(cluster.state(0, WorkTable.TYPE).read(WorkTable::level)) == Release.V0_0_8);
			assertThat(log(cluster, 0).indexes().compacted()).isPositive();
		}
	}

	private static ReplicatedLog<?> log(WorkCluster cluster, int node) {
		return cluster.state(node, WorkTable.TYPE).log();
	}

}
