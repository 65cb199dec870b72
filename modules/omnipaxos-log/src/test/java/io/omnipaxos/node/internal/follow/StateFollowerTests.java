package io.omnipaxos.node.internal.follow;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.TestCluster;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

/** Listeners that take from a state what the entries of its log have published. */
class StateFollowerTests {

	private static final NodeId N1 = new NodeId(1);

	@Test
	void areCalledForEntriesThatTheStateHasApplied() {
		try (TestCluster cluster = TestCluster.of(1).start()) {
			DefaultReplicatedLog<String> log = (DefaultReplicatedLog<String>) cluster.log(N1);
			List<Long> told = new CopyOnWriteArrayList<>();
			StateFollower<String> follower = told::add;
			Subscription following = log.follow(0, follower);
			resultOf(log.appendAll(List.of("one", "two")));
			resultOf(log.follow(0, (entry) -> assertThat(entry).isNotNull()).reached(2));

			log.followers().applied(1, false);
			assertThat(resultOf(following.reached(1))).isEqualTo(1);
			assertThat(told).containsExactly(0L, 1L);
		}
	}

}
