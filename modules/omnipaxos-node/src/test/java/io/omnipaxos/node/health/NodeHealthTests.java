package io.omnipaxos.node.health;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The codes of a node in a program without Spring. */
class NodeHealthTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final LocalNetwork network = new LocalNetwork();

	private final List<OmniPaxosNode> nodes = LongStream.of(1, 2, 3).mapToObj(this::node).toList();

	private final NodeHealth health = new NodeHealth(this.nodes.get(0));

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	void aNodeIsUpFromTheStartOfItsClusterUntilItsMajorityIsLost() {
		assertThat(code()).isEqualTo(HealthCode.NOT_STARTED);
		assertThat(this.health.isUp()).isFalse();

		this.nodes.get(0).start();
		awaitCode(HealthCode.NEW_CLUSTER);
		awaitCauseOfTheTransport();

		this.nodes.subList(1, 3).forEach(OmniPaxosNode::start);
		assertThat(this.nodes.get(0).log(WORDS).append("a")).succeedsWithin(Patience.LIMIT);
		awaitCode(null);
		await().until(this.health::isUp);

		this.nodes.subList(1, 3).forEach((node) -> node.stop(Duration.ZERO));
		awaitCode(HealthCode.NO_QUORUM);
		awaitCauseOfTheTransport();
		assertThat(this.health.isUp()).isFalse();
	}

	private void awaitCauseOfTheTransport() {
		await().untilAsserted(() -> assertThat(this.health.reason(this.nodes.get(0).log(WORDS)).text())
			.contains("Node 2: not reachable. Node 3: not reachable"));
	}

	private void awaitCode(@Nullable HealthCode expected) {
		await().pollInterval(this.health.checkInterval()).untilAsserted(() -> {
			this.health.check();
			assertThat(code()).isEqualTo(expected);
		});
	}

	private @Nullable HealthCode code() {
		HealthReason reason = this.health.reason(this.nodes.get(0).log(WORDS));
		return (reason != null) ? reason.code() : null;
	}

	private OmniPaxosNode node(long pid) {
		ServerConfig server = Timings.server(new NodeId(pid));
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), server))
			.storage(new MemoryStorageFactory("data-" + pid, 0))
			.transport(this.network.transport())
			.tickInterval(Timings.TICK)
			.log(WORDS)
			.build();
	}

}
