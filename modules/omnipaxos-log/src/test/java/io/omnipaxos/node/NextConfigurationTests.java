package io.omnipaxos.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/** All logs of a node continue in the same configuration, or in none. */
class NextConfigurationTests {

	private static final EntryType<byte[]> A = EntryType.ofBytes("a");

	private static final EntryType<byte[]> B = EntryType.ofBytes("b");

	private static final byte[] ENTRY = { 1 };

	private final MemoryStorageFactory storage = new MemoryStorageFactory("data", 0);

	@Test
	void logsGoOnWithWhatTheyHold() {
		try (OmniPaxosNode node = start(node(1))) {
			resultOf(node.log(A).append(ENTRY));
			resultOf(node.reconfigure(ClusterConfig.of(2, 1)));
		}

		try (OmniPaxosNode node = start(node(2))) {
			assertThat(resultOf(node.log(A).append(ENTRY)).index()).isEqualTo(2);
			assertThat(resultOf(node.log(B).append(ENTRY)).index()).isEqualTo(1);
			assertThat(resultOf(node.log(A).readBarrier())).isEqualTo(3);
		}
	}

	@Test
	void aLogThatHasEndedForOthersKeepsTheRestFromEnding() {
		try (OmniPaxosNode node = start(node(1))) {
			resultOf(node.log(A).reconfigure(ClusterConfig.of(2, 1, 2), new byte[0]));
			await().until(() -> node.log(A).status().isStopped());

			assertThat(node.reconfigure(ClusterConfig.of(2, 1, 3))).failsWithin(Patience.LIMIT)
				.withThrowableOfType(ExecutionException.class)
				.withMessageContaining("Log a has already ended, and continues in configuration 2 of {1, 2}");
			resultOf(node.log(B).append(ENTRY));

			resultOf(node.reconfigure(ClusterConfig.of(2, 1, 2)));
			await().until(() -> node.log(B).status().isStopped());
		}
	}

	/** The answer was lost, for example, and the others already run in the next one. */
	@Test
	void whoAsksAgainIsAnsweredTheSame() {
		try (TestCluster cluster = TestCluster.steady(3).start()) {
			NodeId leader = cluster.leader();
			OmniPaxosNode node = cluster.node(leader);
			ClusterConfig next = ClusterConfig.of(2, cluster.follower().value(), leader.value());
			await().untilAsserted(() -> resultOf(node.reconfigure(next)));
			cluster.allBut(leader).forEach(cluster::kill);

			resultOf(node.reconfigure(next));
		}
	}

	@Test
	void aNodeThatRunsNowHasToGoOn() {
		try (TestCluster cluster = TestCluster.steady(3).start()) {
			NodeId gone = cluster.follower();
			OmniPaxosNode node = cluster.node(cluster.leader());
			cluster.kill(gone);

			assertThatIllegalArgumentException()
				.isThrownBy(() -> node.reconfigure(ClusterConfig.of(2, gone.value(), 4, 5)))
				.withMessageContaining("None of the current nodes would be in");
			resultOf(node.log(TestCluster.TEXTS).append("goes on"));
		}
	}

	/** New nodes can't get it, and a single node could decide nothing any more. */
	@Test
	void aTrimmedLogGoesOnlyWhereEnoughNodesHaveIt() {
		try (TestCluster cluster = TestCluster.steady(3).start()) {
			NodeId leader = cluster.leader();
			OmniPaxosNode node = cluster.node(leader);
			ReplicatedLog<String> log = cluster.log(leader);
			resultOf(log.append("trimmed"));
			await().untilAsserted(() -> resultOf(log.trim(1)));
			long other = cluster.allBut(leader).get(0).value();

			assertThatIllegalArgumentException()
				.isThrownBy(() -> node.reconfigure(ClusterConfig.of(2, leader.value(), 4, 5)))
				.withMessageContaining("New nodes can't get trimmed entries")
				.withMessageContaining("only 1 of the current nodes would be in");
			resultOf(node.reconfigure(ClusterConfig.of(2, leader.value(), other, 4)));
		}
	}

	/** While one log waits for others, its peers would wait for it. */
	@Test
	@Tag("full")
	void noLogEndsBeforeEachHasALeader() {
		try (OmniPaxosNode node = start(node(2).begunIn("a", 2))) {
			CompletableFuture<Void> ended = node.reconfigure(ClusterConfig.of(3, 1));

			resultOf(node.log(A).append(ENTRY));
			assertThat(node.log(B).status().begun()).isFalse();
			assertThat(ended).isNotDone();
		}
	}

	/** It must not surprise any caller when a majority is running again. */
	@Test
	void aCallerThatGivesUpBeforeThereIsALeaderHasEndedNothing() {
		try (TestCluster cluster = TestCluster.of(3).start()) {
			NodeId leader = cluster.leader();
			ReplicatedLog<String> log = cluster.log(leader);
			cluster.network().isolate(leader);
			cluster.node(leader).reconfigure(ClusterConfig.of(2, 1, 2, 3)).cancel(false);

			cluster.network().healAll();

			resultOf(log.readBarrier());
			resultOf(log.append("goes on"));
		}
	}

	/** The others have not ended, and this node would remove it. */
	@Test
	void aSnapshotOfANodeThatLeavesDoesNotCount() {
		try (TestCluster cluster = TestCluster.steady(3).with(TextSnapshotter.type()).start()) {
			NodeId leader = cluster.leader();
			ReplicatedLog<String> log = cluster.log(leader);
			resultOf(log.append("one"));
			resultOf(log.append("two"));
			await().untilAsserted(() -> resultOf(log.snapshot(2, true)));
			await().untilAsserted(() -> resultOf(log.trim()));
			long other = cluster.allBut(leader).get(0).value();

			assertThatIllegalArgumentException()
				.isThrownBy(() -> cluster.node(leader).reconfigure(ClusterConfig.of(2, other, 4, 5)))
				.withMessageContaining("only 1 of the current nodes would be in");
		}
	}

	@Test
	void aLogThatIsNewInItsConfigurationHasToBeSaidToBe() {
		try (OmniPaxosNode node = start(node(2).begunIn("b", 2))) {
			resultOf(node.log(B).append(ENTRY));
			assertThat(node.log(B).status().begun()).isTrue();
			assertThat(node.log(A).status().begun()).isFalse();
		}
	}

	private OmniPaxosNode.Builder node(int configurationId) {
		return OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(configurationId, 1), ServerConfig.of(new NodeId(1))))
			.storage(this.storage)
			.log(A)
			.log(B);
	}

	private static OmniPaxosNode start(OmniPaxosNode.Builder builder) {
		OmniPaxosNode node = builder.build();
		node.start();
		return node;
	}

}
