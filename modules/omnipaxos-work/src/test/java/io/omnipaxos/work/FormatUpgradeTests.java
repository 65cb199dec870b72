package io.omnipaxos.work;

import java.util.List;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

class FormatUpgradeTests {

	@Test
	void aNewClusterHasTheNewestLevelAlsoAfterASnapshotAndARestart() {
		try (WorkCluster cluster = new WorkCluster()) {
			patiently().until(() -> cluster.look(WorkTable::level) == FormatLevel.NEWEST);
			answer(log(cluster, 0).snapshot(false));

			cluster.close(0);
			cluster.start(0, List.of());

			patiently().until(() -> FormatLevel.of(log(cluster, 0)).allows(FormatLevel.NEWEST));
			assertThat(log(cluster, 0).indexes().compacted()).isPositive();
		}
	}

	private static ReplicatedLog<?> log(WorkCluster cluster, int node) {
		return cluster.state(node, WorkTable.TYPE).log();
	}

}
