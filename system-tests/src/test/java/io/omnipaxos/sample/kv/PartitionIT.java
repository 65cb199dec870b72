package io.omnipaxos.sample.kv;

import java.io.IOException;

import io.omnipaxos.playground.network.LinkCondition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients use all nodes while links between the nodes are cut, in one or both directions.
 * While one node is connected to a majority, writes continue. The results of the clients
 * are linearizable, and every answered write is in the log once.
 */
@OnSharedCluster
@Tag("long")
class PartitionIT {

	private static final long SEED = 46;

	private static final int A_GOOD_DEAL = 100;

	@Test
	void historiesAreLinearizableAndAppendsStandOnce(SampleCluster cluster) throws IOException {
		long start = LogCheck.awaitSameEnd(cluster);
		KvWorkload workload = new KvWorkload(cluster.nodes(), SEED);
		Reservations reservations = new Reservations(cluster, "lamp");
		Sellers sellers = new Sellers(cluster.nodes(), "shade");
		try (sellers; reservations; workload) {
			workload.awaitWrites(A_GOOD_DEAL);

			SampleNode cutOff = cluster.leader();
			cluster.links().around(cluster.pidOf(cutOff), LinkCondition.CUT);
			isReplaced(cutOff, cluster, workload);

			SampleNode unheard = cluster.leader();
			for (SampleNode other : cluster.others(unheard)) {
				cluster.links().direct(cluster.pidOf(unheard), cluster.pidOf(other), LinkCondition.CUT);
			}
			isReplaced(unheard, cluster, workload);

			SampleNode deaf = cluster.leader();
			for (SampleNode other : cluster.others(deaf)) {
				cluster.links().direct(cluster.pidOf(other), cluster.pidOf(deaf), LinkCondition.CUT);
			}
			isReplaced(deaf, cluster, workload);

			int hub = cluster.pidOf(cluster.others(cluster.leader()).get(0));
			cluster.links().keepOnly((from, to) -> from == hub || to == hub);
			workload.awaitWrites(A_GOOD_DEAL);
			heal(cluster, workload);

			cluster.links().reset(cluster.pidOf(cluster.leader()), hub);
			heal(cluster, workload);
		}
		System.out.println("Links cut: " + workload.outcomes());
		LogCheck.check(cluster, workload.history(), start);
		reservations.check();
		sellers.check(cluster.nodes());
	}

	private static void isReplaced(SampleNode leader, SampleCluster cluster, KvWorkload workload) {
		cluster.leaderAmong(cluster.others(leader));
		workload.awaitWrites(A_GOOD_DEAL);
		heal(cluster, workload);
	}

	private static void heal(SampleCluster cluster, KvWorkload workload) {
		cluster.heal();
		workload.awaitWrites(A_GOOD_DEAL);
	}

}
