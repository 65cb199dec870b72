package io.omnipaxos.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.Peers;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes are added and removed while the streams of the others remain open. An
 * unauthenticated client gets no data, and no connection is made to an address that only
 * such a client has sent.
 */
@Tag("long")
class ComingAndGoingTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private static final NodeId FOUR = new NodeId(4);

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final String SECRET = "what every node of it knows by now";

	private static final StreamSecurity LOCKED = StreamSecurity.ofSecret(SECRET);

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler other = new RecordingHandler();

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	private final Map<NodeId, Integer> portsOfFour = portsWith(4);

	@Test
	void aNodeThatProvesItselfIsMetAndTellsWhereItIs() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one);
				TestNode fourth = node(4, LOCKED, this.portsOfFour).start(this.other)) {
			patiently().untilAsserted(() -> assertThat(this.one.met()).containsEntry(FOUR, addressOfFour()));
			assertThat(first.transport.connections()).doesNotContainKey(FOUR);
			assertThat(first.transport.finds(FOUR)).isTrue();

			first.transport.changePeers(peers(FIRST, Map.of(TWO, "", FOUR, this.one.met().get(FOUR)), false));

			assertMessagesPass(first, fourth);
		}
	}

	@Test
	void aNodeThatWasAddedBeforeItStartedTellsWhereItIs() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one)) {
			first.transport.changePeers(peers(FIRST, Map.of(TWO, "", FOUR, ""), false));
			try (TestNode fourth = node(4, LOCKED, this.portsOfFour).start(this.other)) {
				patiently().untilAsserted(() -> assertThat(this.one.met()).containsEntry(FOUR, addressOfFour()));

				first.transport.changePeers(peers(FIRST, Map.of(TWO, "", FOUR, addressOfFour()), false));

				assertMessagesPass(first, fourth);
			}
		}
	}

	@Test
	void aStrangerIsGivenNothingUntilAnOperatorHasNamedIt() {
		try (TestNode first = node(1, StreamSecurity.NONE, this.ports).start(this.one);
				TestNode fourth = node(4, StreamSecurity.NONE, this.portsOfFour).start(this.other)) {
			patiently().untilAsserted(() -> assertThat(detail(fourth, ONE))
				.startsWith("refused the stream: status 403, n4 is not known here, and can't be authenticated.")
				.contains("{\"add\": \"4=http://...\"}"));
			assertThat(this.one.met()).isEmpty();
			assertThat(first.transport.finds(FOUR)).isFalse();

			first.transport.changePeers(peers(FIRST, Map.of(TWO, "", FOUR, addressOfFour()), false));

			assertMessagesPass(first, fourth);
		}
	}

	@Test
	void aNodeThatLostItsStorageIsToldAndTakenOnceItHasNoVote() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one);
				TestNode second = node(2, LOCKED, this.ports).start("before", this.other)) {
			patiently().untilAsserted(() -> assertThat(this.one.connected()).containsExactly(TWO));
			patiently().untilAsserted(() -> assertThat(first.peerStorageIds.peerStorageId(TWO)).contains("before"));
			second.transport.close();

			second.start("lost", this.other);
			patiently().untilAsserted(() -> assertThat(this.other.replacedAt()).containsExactly(ONE));
			assertThat(this.one.connected()).containsExactly(TWO);
			second.transport.changePeers(peers(FIRST, Map.of(ONE, ""), true));

			assertMessagesPass(first, second);
			assertThat(first.peerStorageIds.peerStorageId(TWO)).as("the one that may vote").contains("before");
		}
	}

	/** Node 1 was not running when node 2 got another storage. */
	@Test
	void aMemberOfALaterConfigurationMayHaveAnyStorage() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one);
				TestNode second = node(2, LOCKED, this.portsOfFour).start("before", this.other)) {
			patiently().untilAsserted(() -> assertThat(this.one.connected()).containsExactly(TWO));
			patiently().untilAsserted(() -> assertThat(first.peerStorageIds.peerStorageId(TWO)).contains("before"));
			second.transport.close();

			second.start(ClusterConfig.of(2, 1, 2, 4), "after", this.other);

			patiently().untilAsserted(() -> assertThat(this.one.connected()).containsExactly(TWO, TWO));
			assertMessagesPass(first, second);
		}
	}

	/**
	 * Node 1 is fetching a log, and has reached a configuration in which node 2 had a
	 * storage that is lost now. Another log of node 1 is already in the present
	 * configuration.
	 */
	@Test
	void whatAMemberHadInAnEarlierConfigurationDoesNotCountWhereItIsNoMore() {
		ClusterConfig today = ClusterConfig.of(3, 2, 3);
		try (TestNode first = node(1, LOCKED, this.ports);
				TestNode second = node(2, LOCKED, this.ports).start(today, "today", this.other)) {
			first.transport.start(new LocalNode(TestNode.CLUSTER, ONE, 3, "new", new EarlierIds(),
					new OmniPaxosConfig(today, ServerConfig.of(ONE)), new Peers(today, Map.of(TWO, ""), true, 1)),
					this.one);
			second.transport.changePeers(peers(today, Map.of(ONE, ""), false));

			assertMessagesPass(first, second);
		}
	}

	/** Contains another storage of each node in the first configuration. */
	private static final class EarlierIds implements PeerStorageIds {

		@Override
		public Optional<String> peerStorageId(NodeId peer) {
			return Optional.of("earlier");
		}

		@Override
		public void rememberPeer(NodeId peer, String storageId) {
			throw new IllegalStateException("Nobody is to be remembered here");
		}

		@Override
		public List<PeerStorageIds> since(int configurationId) {
			return (configurationId > 1) ? List.of() : List.of(this);
		}

	}

	@Test
	void whoIsNoPeerAnyLongerIsLeftAndTheOthersAreNot() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one);
				TestNode second = node(2, LOCKED, this.ports).start(this.other);
				TestNode third = node(3, LOCKED, this.ports).start(new RecordingHandler())) {
			patiently().untilAsserted(() -> assertThat(this.one.connected()).contains(TWO, third.pid));
			patiently().untilAsserted(() -> assertThat(this.other.connected()).contains(ONE));

			first.transport.changePeers(peers(ClusterConfig.of(2, 1, 3), Map.of(third.pid, ""), false));

			assertThat(first.transport.connections()).containsOnlyKeys(third.pid);
			patiently().untilAsserted(() -> assertThat(second.transport.connections().get(ONE).connected()).isFalse());
			assertMessagesPass(first, third);
			assertThat(this.one.connected()).as("the stream to node 3 stayed").containsOnlyOnce(third.pid);
		}
	}

	@Test
	void noSettingIsBlamedForAnAddressThatWasFound() {
		NodeId found = new NodeId(77);
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one)) {
			first.transport.changePeers(peers(ClusterConfig.of(2, 1, 77), Map.of(found, "http://127.0.0.1:1"), false));

			patiently().untilAsserted(() -> assertThat(first.transport.connections().get(found).detail())
				.isEqualTo("cannot be reached: no server takes connections there. Start it, or check its address"));
		}
	}

	@Test
	void aPeerThatHasMovedSaysWhereItIs() {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one)) {
			try (TestNode second = node(2, LOCKED, this.ports).start(this.other)) {
				assertMessagesPass(first, second);
			}
			Map<NodeId, Integer> moved = portsWith(2);

			try (TestNode second = node(2, LOCKED, moved).start(this.other)) {
				assertMessagesPass(first, second);
				assertThat(first.transport.addresses()).containsEntry(TWO, "http://127.0.0.1:" + moved.get(TWO));
			}
		}
	}

	@Test
	void whatASenderSaysOfItselfIsProven() throws Exception {
		try (TestNode first = node(1, LOCKED, this.ports).start(this.one)) {
			assertThat(ask(first, Map.of())).isEqualTo(204);
			assertThat(ask(first, Map.of("OmniPaxos-Role", "learner"))).isEqualTo(401);
			assertThat(ask(first, Map.of("OmniPaxos-Role", "member", "OmniPaxos-Address", "http://elsewhere")))
				.isEqualTo(401);
			assertThat(ask(first, Map.of("OmniPaxos-Role", "king"))).isEqualTo(400);
			assertThat(ask(first, Map.of("OmniPaxos-Role", "member", "OmniPaxos-Address", "file:/etc/passwd")))
				.isEqualTo(400);
		}
	}

	private static int ask(TestNode node, Map<String, String> more) throws IOException, InterruptedException {
		Map<String, String> headers = new HashMap<>(HandMadeStream.headers(System.nanoTime()));
		headers.put("OmniPaxos-Time", Long.toString(System.currentTimeMillis()));
		headers.put("OmniPaxos-Nonce", HandMadeProof.nonce(headers));
		headers.putAll(more);
		headers.put("OmniPaxos-Proof", HandMadeProof.question(SECRET, headers));
		HttpRequest.Builder question = HttpRequest.newBuilder(node.uri());
		headers.forEach(question::header);
		return HttpClient.newHttpClient().send(question.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
	}

	private void assertMessagesPass(TestNode first, TestNode second) {
		patiently().untilAsserted(() -> {
			first.transport.send(TestNode.LOG, List.of(first.to(second.pid.value(), 1)));
			assertThat(first.transport.connections().get(second.pid).connected()).isTrue();
			assertThat(first.transport.connections().get(second.pid).sent()).isPositive();
		});
		int before = this.one.received().size();
		patiently().untilAsserted(() -> {
			second.transport.send(TestNode.LOG, List.of(second.to(1, 1)));
			assertThat(this.one.received()).hasSizeGreaterThan(before);
		});
	}

	private static Peers peers(ClusterConfig configuration, Map<NodeId, String> addresses, boolean learner) {
		return new Peers(configuration, addresses, learner);
	}

	private String addressOfFour() {
		return "http://127.0.0.1:" + this.portsOfFour.get(FOUR);
	}

	/** Returns all ports, with a new one for the given node. */
	private Map<NodeId, Integer> portsWith(long pid) {
		Map<NodeId, Integer> all = new HashMap<>(this.ports);
		all.putAll(TestNode.freePorts(pid));
		return all;
	}

	private static TestNode node(long pid, StreamSecurity security, Map<NodeId, Integer> ports) {
		return new TestNode(pid, TestNode.settings(), security, ports, TestNode::tomcat);
	}

	private static String detail(TestNode of, NodeId peer) {
		return of.transport.connections().get(peer).detail();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().pollInterval(Duration.ofMillis(10));
	}

}
