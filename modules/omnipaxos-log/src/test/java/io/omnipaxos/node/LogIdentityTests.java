package io.omnipaxos.node;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.place.ProjectedLog;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

class LogIdentityTests {

	/** A projection stores it with its first position, to recognise another log. */
	@Test
	void aLogHasItsIdentityWhenItsFirstEntryIsAnswered() {
		try (TestCluster cluster = TestCluster.of(2)) {
			cluster.start(new NodeId(1));
			ReplicatedLog<String> log = cluster.log(new NodeId(1));
			CompletableFuture<String> identity = log.append("first")
				.thenApply((appended) -> ProjectedLog.of(log).place(0).log());
			cluster.start(new NodeId(2));

			assertThat(resultOf(identity)).isNotEmpty();
		}
	}

}
