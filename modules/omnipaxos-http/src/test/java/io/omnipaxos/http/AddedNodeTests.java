package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node is added if it can be reached, and the others do not wait for it if it can't.
 */
@Tag("full")
class AddedNodeTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId FOUR = new NodeId(4);

	private static final EntryType<String> TYPE = EntryType.of(String.class);

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	private final List<PeerStreamServer> servers = new ArrayList<>();

	@Test
	void aNodeOfWhichNothingTellsTheAddressIsRefusedAtOnce() {
		assertRefused(MemberChange.adding(4),
				"Add the node with the address of its web server, such as '4=http://kv-4:8080'");
	}

	/** With a secret, the node could still announce its address. */
	@Test
	void aNodeWhoseAddressStaysUnknownIsReportedAsSuch() {
		this.nodes.add(node(1, ClusterConfig.of(1, 1),
				new PeerStreams(FoundInstance.SECRET, Map.of(ONE, URI.create("http://127.0.0.1:1")))));
		this.nodes.get(0).log(TYPE).append("before").join();
		assertThat(this.nodes.get(0).changeMembers(MemberChange.adding(4), Duration.ofSeconds(2)))
			.failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContainingAll("knows no address of it", "'4=https://host:port'");
	}

	/** Otherwise, the others would accept connections from any machine. */
	@Test
	void anotherMachineIsNotAddedToNodesThatOnlyTrustTheirOwn() {
		assertRefused(new MemberChange(Map.of(FOUR, "http://kv-4:8080"), Set.of()),
				"n4 can't be added at http://kv-4:8080. All nodes are on this machine and have no secret");
	}

	private void assertRefused(MemberChange change, String reason) {
		this.nodes.add(node(1, ClusterConfig.of(1, 1),
				new PeerStreams(StreamSecurity.NONE, Map.of(ONE, URI.create("http://127.0.0.1:1")))));
		assertThat(this.nodes.get(0).changeMembers(change, Duration.ofMinutes(1))).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(IllegalStateException.class)
			.withMessageContaining(reason);
		assertThat(this.nodes.get(0).transport().addresses()).containsOnlyKeys(ONE);
	}

	/** The others accept no unauthenticated node, and find it in the log. */
	@Test
	void aNodeThatOneAloneWasToldOfBecomesAMemberForAll() throws IOException {
		Map<NodeId, URI> addresses = new HashMap<>();
		TestNode.freePorts(1, 2, 3, 4)
			.forEach((pid, port) -> addresses.put(pid, URI.create("http://127.0.0.1:" + port)));
		Map<NodeId, URI> first = new HashMap<>(addresses);
		first.remove(FOUR);
		for (long pid = 1; pid <= 4; pid++) {
			PeerStreams streams = new PeerStreams(StreamSecurity.NONE, (pid < 4) ? first : addresses);
			this.servers.add(new PeerStreamServer(streams, new InetSocketAddress(InetAddress.getByName("127.0.0.1"),
					addresses.get(new NodeId(pid)).getPort())));
			this.nodes.add(node(pid, ClusterConfig.of(1, 1, 2, 3), streams));
		}
		this.nodes.get(0).log(TYPE).append("before").join();
		OmniPaxosNode follower = this.nodes.stream()
			.filter((node) -> !node.log(TYPE).isLeader())
			.findFirst()
			.orElseThrow();

		MemberChange change = new MemberChange(Map.of(FOUR, addresses.get(FOUR).toString()), Set.of());
		assertThat(follower.changeMembers(change, Duration.ofSeconds(20)).join().nodes()).contains(FOUR);

		this.nodes.get(3).log(TYPE).append("after").join();
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.nodes)
				.allSatisfy((node) -> assertThat(node.transport().connections().values()).hasSize(3)
					.allMatch(PeerConnection::connected)));
	}

	/** The settings of all nodes have a pattern that is wrong for this one. */
	@Test
	void theAddressInARequestWinsOverTheSettings() throws IOException {
		Map<NodeId, URI> actual = new HashMap<>();
		TestNode.freePorts(1, 4, 5).forEach((pid, port) -> actual.put(pid, URI.create("http://127.0.0.1:" + port)));
		Map<NodeId, URI> settings = Map.of(ONE, actual.get(ONE), FOUR, actual.get(new NodeId(5)));
		for (NodeId pid : List.of(ONE, FOUR)) {
			PeerStreams streams = new PeerStreams(FoundInstance.SECRET, settings);
			this.servers
				.add(new PeerStreamServer(streams, new InetSocketAddress("127.0.0.1", actual.get(pid).getPort())));
			this.nodes.add(node(pid.value(), ClusterConfig.of(1, 1), streams));
		}
		OmniPaxosNode first = this.nodes.get(0);
		MemberChange change = new MemberChange(Map.of(FOUR, actual.get(FOUR).toString()), Set.of());

		assertThat(first.changeMembers(change, Duration.ofSeconds(20)).join().nodes()).contains(FOUR);

		assertThat(first.transport().addresses()).containsEntry(FOUR, actual.get(FOUR).toString());
	}

	/**
	 * Its storage contains the identities of other nodes with the same pids, so it
	 * assumes that these nodes have lost their storages.
	 */
	@Test
	void aNodeWithTheStorageOfAnotherClusterHoldsNobodyUp() throws IOException {
		StorageFactory strange = disk("strange");
		startThreeAndFour("former-", strange);
		assertThat(this.nodes.get(0).changeMembers(MemberChange.adding(4), Duration.ofSeconds(20)).join().nodes())
			.contains(FOUR);
		this.nodes.get(3).log(TYPE).append("of four").join();
		stop();

		startThreeAndFour("present-", strange);
		// Only the first request gets an answer: afterwards, that node refuses this one.
		assertThat(this.nodes.get(0).changeMembers(MemberChange.adding(4), Duration.ofSeconds(20)))
			.failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("that node has another log");
		for (int i = 0; i < 20; i++) {
			assertThat(this.nodes.get(i % 3).log(TYPE).append("entry " + i)).succeedsWithin(Patience.LIMIT);
		}
	}

	/**
	 * Starts three nodes, and a fourth one that they get to know when they have decided
	 * something.
	 */
	private void startThreeAndFour(String disks, StorageFactory ofFour) throws IOException {
		Map<NodeId, URI> addresses = new HashMap<>();
		TestNode.freePorts(1, 2, 3, 4)
			.forEach((pid, port) -> addresses.put(pid, URI.create("http://127.0.0.1:" + port)));
		for (long pid = 1; pid <= 4; pid++) {
			if (pid == 4) {
				this.nodes.get(0).log(TYPE).append(disks).join();
			}
			PeerStreams streams = new PeerStreams(StreamSecurity.NONE, addresses);
			this.servers.add(new PeerStreamServer(streams, new InetSocketAddress(InetAddress.getByName("127.0.0.1"),
					addresses.get(new NodeId(pid)).getPort())));
			this.nodes.add(node(pid, ClusterConfig.of(1, 1, 2, 3), streams, (pid == 4) ? ofFour : disk(disks + pid)));
		}
	}

	/** Returns a storage that counts as durable. */
	private static StorageFactory disk(String id) {
		return new StorageFactoryDecorator(new MemoryStorageFactory(id, 0)) {

			@Override
			public String storageId() {
				return id;
			}

		};
	}

	private static OmniPaxosNode node(long pid, ClusterConfig cluster, PeerStreams transport) {
		return node(pid, cluster, transport, new MemoryStorageFactory("disk-" + pid, 0));
	}

	private static OmniPaxosNode node(long pid, ClusterConfig cluster, PeerStreams transport, StorageFactory storage) {
		OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(cluster, Timings.server(new NodeId(pid))))
			.storage(storage)
			.transport(transport)
			.log(TYPE)
			.build();
		node.start();
		return node;
	}

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
		this.servers.forEach(PeerStreamServer::close);
		this.nodes.clear();
		this.servers.clear();
	}

}
