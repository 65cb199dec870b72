package io.omnipaxos.node.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What health advises if a voter and a node without a vote remain, both in memory. */
@Tag("full")
class LostMajorityTests {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private static final ClusterConfig FOUNDERS = ClusterConfig.of(1, 1, 2, 3);

	private final LocalNetwork network = new LocalNetwork();

	private final List<OmniPaxosNode> nodes = LongStream.of(1, 2, 3, 4).mapToObj(this::node).toList();

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	void aNodeThatIsBehindWarnsOfARestartAndNamesTheNodeAhead() {
		OmniPaxosNode behind = this.nodes.get(2);
		OmniPaxosNode ahead = this.nodes.get(3);
		start();
		this.nodes.forEach((node) -> assertThat(node.log(WORDS).append("first")).succeedsWithin(PATIENCE));
		this.network.isolate(behind.config().server().pid());
		assertThat(ahead.log(WORDS).append("last")).succeedsWithin(PATIENCE);
		this.nodes.subList(0, 2).forEach((node) -> node.stop(Duration.ZERO));
		this.network.healAll();

		assertThat(awaitAdvice(behind, "node 4")).contains("Don't restart this node").doesNotContain("POST");
		assertThat(awaitAdvice(ahead, "{\"alone\": true}")).contains("Don't restart this node");
	}

	private void start() {
		Map<NodeId, String> earlier = new HashMap<>();
		for (OmniPaxosNode node : this.nodes) {
			node.start(FOUNDERS, Map.copyOf(earlier));
			earlier.put(node.config().server().pid(), "");
		}
	}

	private static String awaitAdvice(OmniPaxosNode node, String part) {
		NodeHealth health = new NodeHealth(node);
		return await().atMost(PATIENCE).until(() -> {
			health.check();
			HealthReason reason = health.reason(node.log(WORDS));
			return (reason != null && reason.code() == HealthCode.NO_QUORUM) ? reason.text() : "";
		}, (text) -> text.contains(part));
	}

	private OmniPaxosNode node(long pid) {
		ServerConfig server = ServerConfig.of(new NodeId(pid)).withElectionTickTimeout(10);
		return OmniPaxosNode.builder(new OmniPaxosConfig(FOUNDERS, server))
			.voters(3, Duration.ofHours(1))
			.storage(new MemoryStorageFactory("data-" + pid, 0))
			.transport(this.network.transport())
			.tickInterval(Duration.ofMillis(5))
			.log(WORDS)
			.build();
	}

}
