package io.omnipaxos.node.internal.follow;

import java.util.OptionalLong;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.TestCluster;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class KeptEntriesTests {

	@Test
	void anUnreadCheckpointNeedsTheLengthOnceAndOnlyIfItsListenerIsBlocked() {
		try (TestCluster cluster = TestCluster.of(1).start()) {
			ReplicatedLog<String> log = cluster.log(new NodeId(1));
			LogListener<String> failing = (entry) -> {
				throw new IllegalStateException("The database is down");
			};
			try (Subscription subscription = log.follow(0, failing, FollowOptions.DEFAULT.retrying())) {
				KeptEntries kept = new KeptEntries(subscription, ListenerProfile
					.of(Subscriptions.resuming(failing, OptionalLong::empty), FollowOptions.DEFAULT));
				assertThat(kept.needsLength()).isFalse();

				resultOf(log.append("order"));
				await().until(kept::needsLength);

				kept.logHas(1);
				assertThat(kept.needsLength()).isFalse();
			}
		}
	}

}
