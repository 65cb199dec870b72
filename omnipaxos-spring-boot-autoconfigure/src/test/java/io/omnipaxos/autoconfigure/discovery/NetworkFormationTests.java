package io.omnipaxos.autoconfigure.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.awaitility.Awaitility.await;

/** The settings for voters reach the nodes. */
@Tag("full")
class NetworkFormationTests {

	private final LocalNetwork network = new LocalNetwork();

	@Test
	void aVoteMovesToAnInstanceOnAnotherMachine() {
		try (OmniPaxosNode first = node(1, "a");
				OmniPaxosNode second = node(2, "a");
				OmniPaxosNode third = node(3, "a");
				OmniPaxosNode elsewhere = node(4, "b")) {
			for (OmniPaxosNode node : List.of(first, second, third, elsewhere)) {
				node.start();
				node.acceptVote();
			}

			await().until(() -> elsewhere.configuration().nodes().contains(new NodeId(4)));
		}
	}

	private OmniPaxosNode node(long pid, String machine) {
		NodeId self = new NodeId(pid);
		OmniPaxosProperties.Cluster properties = new Binder(
				new MapConfigurationPropertySource(Map.of("omnipaxos.cluster.machine", machine)))
			.bindOrCreate("omnipaxos.cluster", OmniPaxosProperties.Cluster.class);
		OmniPaxosNode.Builder builder = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), Timings.server(self)))
			.storage(new MemoryStorageFactory("data-" + pid, 0))
			.transport(this.network.transport())
			.log(EntryType.of(String.class));
		new NetworkFormation("shop", self, () -> null, List::of, properties, Duration.ZERO).customize(builder);
		return builder.build();
	}

}
