package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import io.omnipaxos.sample.kv.KvHistory.Call;
import io.omnipaxos.test.internal.Effort;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes are stopped gracefully while clients use all of them, and restarted, the leader
 * first: as during the rollout of a new version.
 */
@OnSharedCluster
@Tag("long")
class ShutdownIT {

	private static final long SEED = 44;

	/**
	 * The leader of the log that the clients write to. It hands over each of its logs
	 * separately, and another follower may take the other one.
	 */
	private static final Pattern LEADER = Pattern.compile("Log keyValue: (\\w+) leads with ballot ");

	private static final int A_GOOD_DEAL = 100;

	private static final int ROUNDS = Effort.factor();

	@Test
	void onlyClientsOfTheStoppingNodeSeeErrors(SampleCluster cluster) throws IOException {
		long end = LogCheck.awaitSameEnd(cluster);
		for (int round = 1; round <= ROUNDS; round++) {
			SampleNode stopping = cluster.leader();
			KvWorkload atStopping = new KvWorkload(List.of(stopping), SEED + round);
			KvWorkload atOthers = new KvWorkload(cluster.others(stopping), SEED - round);
			Duration gap;
			try (atStopping; atOthers) {
				atStopping.awaitWrites(A_GOOD_DEAL);
				long begun = System.nanoTime();
				stopping.stop();
				assertThat(lastLeaderOf(stopping))
					.as("the successor, of which it can only learn before its streams end")
					.isIn(cluster.others(stopping).stream().map((other) -> "n" + cluster.pidOf(other)).toList());
				atOthers.awaitWrites(A_GOOD_DEAL);
				gap = atOthers.history().longestGap(begun, System.nanoTime());
				stopping.start();
				stopping.awaitHealthy();
				atStopping.awaitWrites(A_GOOD_DEAL);
			}
			print(atStopping, atOthers, gap);
			assertThat(atOthers.outcomes()).containsOnlyKeys("read ok", "write ok");
			// While it stops, is stopped, and starts: until it is connected to a quorum.
			// A connection that arrives while the port is being closed gets no answer.
			assertThat(atStopping.outcomes().keySet()).isSubsetOf("read ok", "write ok", "read 503 stopped",
					"write 503 stopped", "read not connected", "write not connected", "read no answer",
					"write no answer", "read 503 no-quorum", "write 503 no-quorum");
			long start = end;
			LogCheck.check(cluster, atStopping.history(), start);
			end = LogCheck.check(cluster, atOthers.history(), start);
			assertThat(unanswered(atStopping)).doesNotContainAnyElementsOf(LogCheck.values(cluster, start));
		}
	}

	private static void print(KvWorkload atStopping, KvWorkload atOthers, Duration gap) {
		System.out.printf(
				"Leader stopped: its clients %s, other clients %s, %d ms without an answered write;"
						+ " %d ms at most while it started again%n",
				atStopping.outcomes(), atOthers.outcomes(), gap.toMillis(), atOthers.history().longestGap().toMillis());
	}

	private static List<Object> unanswered(KvWorkload workload) {
		return workload.history().writes().stream().filter((write) -> !write.answered()).map(Call::value).toList();
	}

	private static @Nullable String lastLeaderOf(SampleNode node) {
		return LEADER.matcher(node.output())
			.results()
			.map((line) -> line.group(1))
			.reduce((first, second) -> second)
			.orElse(null);
	}

}
