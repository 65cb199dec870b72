package io.omnipaxos.http.example;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.http.PeerStreamServer;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;

/** One of three nodes, in a process of its own. */
public final class OneNode {

	private OneNode() {
	}

	public static void main(String[] args) throws IOException {
		NodeId self = new NodeId(Long.parseLong(args[0]));
		Map<NodeId, URI> nodes = new HashMap<>();
		for (int pid = 1; pid <= 3; pid++) {
			nodes.put(new NodeId(pid), URI.create(args[pid]));
		}
		PeerStreams streams = new PeerStreams(StreamSecurity.ofSecret(System.getenv("KV_SECRET")), nodes);
		EntryType<KeyValue> type = EntryType.of(KeyValue.class);
		// Half a second. The default of one tick is too short for a network.
		ServerConfig config = ServerConfig.of(self).withElectionTickTimeout(50);
		OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), config))
			.storage(new MemoryStorageFactory("node-" + self, 0))
			.transport(streams)
			.log(type)
			.build();
		PeerStreamServer server = new PeerStreamServer(streams, new InetSocketAddress(nodes.get(self).getPort()));
		try (server; node) {
			node.start();
			node.log(type).follow(0, System.out::println);
			node.log(type).append(new KeyValue("hello from " + self, self.value()));
			System.in.read();
		}
	}

	record KeyValue(String key, long value) {
	}

}
