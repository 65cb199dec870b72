package io.omnipaxos.http;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node keeps a stream open to each of its peers, whatever happens to them, and never
 * waits for one.
 */
@ExtendWith(OutputCaptureExtension.class)
class PeerLinkTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler two = new RecordingHandler();

	private final Map<NodeId, Integer> ports = new HashMap<>(TestNode.freePorts(1, 2, 3));

	@Test
	void messagesArriveInOrderInBothDirections() {
		try (TestNode first = start(1, TestNode.settings()); TestNode second = start(2, TestNode.settings())) {
			awaitConnected();
			List<Envelope> there = LongStream.rangeClosed(1, 5_000).mapToObj((round) -> first.to(2, round)).toList();
			List<Envelope> back = LongStream.rangeClosed(1, 5_000).mapToObj((round) -> second.to(1, round)).toList();

			first.transport.send(TestNode.LOG, there);
			second.transport.send(TestNode.LOG, back);

			patiently().untilAsserted(() -> assertThat(this.two.received()).isEqualTo(there));
			patiently().untilAsserted(() -> assertThat(this.one.received()).isEqualTo(back));
			assertThat(first.transport.connections().get(TWO)).returns(5_000L, PeerConnection::sent)
				.returns(0L, PeerConnection::dropped);
		}
	}

	/** An interrupt ends the thread of the JDK's client as a full heap does. */
	@Test
	@Tag("full")
	void aNodeWhoseHttpClientHasDiedConnectsAgain() throws Exception {
		ThreadGroup group = new ThreadGroup("first");
		FutureTask<TestNode> starting = new FutureTask<>(() -> start(1, TestNode.settings()));
		new Thread(group, starting).start();
		try (TestNode first = starting.get(); TestNode second = start(2, TestNode.settings())) {
			awaitConnected();
			List<Thread> selectors = Thread.getAllStackTraces()
				.keySet()
				.stream()
				.filter((thread) -> group.equals(thread.getThreadGroup())
						&& thread.getName().endsWith("SelectorManager"))
				.toList();

			assertThat(selectors).isNotEmpty().allSatisfy(Thread::interrupt);
			patiently().until(() -> selectors.stream().noneMatch(Thread::isAlive));

			Envelope later = first.to(second.pid.value(), 7);
			patiently().untilAsserted(() -> {
				first.transport.send(TestNode.LOG, List.of(later));
				assertThat(this.two.received()).contains(later);
			});
		}
	}

	@Test
	void aLargeMessageArrivesWhole() {
		try (TestNode first = start(1, TestNode.settings()); TestNode second = start(2, TestNode.settings())) {
			awaitConnected();
			Envelope large = proposal(second.pid, 10 << 20);

			first.transport.send(TestNode.LOG, List.of(large, first.to(2, 1)));

			patiently().untilAsserted(() -> assertThat(this.two.received()).hasSize(2));
			assertThat(this.two.received()).containsExactlyInAnyOrder(large, first.to(2, 1));
		}
	}

	@Test
	@Tag("full")
	void aPeerThatComesBackIsConnectedAgain() {
		try (TestNode first = start(1, TestNode.settings()); TestNode second = start(2, TestNode.settings())) {
			awaitConnected();

			assertThat(first.transport.hasEnded(TWO)).isFalse();
			second.stopServer();
			patiently().until(() -> first.transport.hasEnded(TWO));
			assertThat(isConnected(first)).isFalse();
			first.transport.send(TestNode.LOG, List.of(first.to(2, 1)));
			assertThat(first.transport.connections().get(TWO).dropped()).isOne();
			patiently().untilAsserted(() -> assertThat(this.one.disconnected()).containsExactly(TWO));

			second.startServer();
			patiently().untilAsserted(() -> assertThat(this.one.connected()).hasSizeGreaterThan(1).containsOnly(TWO));
			assertThat(first.transport.hasEnded(TWO)).isFalse();
			patiently().untilAsserted(() -> {
				// If the second node has missed the first one, too, it requests another
				// stream. Waiting messages are dropped then, and the protocol sends them
				// again.
				first.transport.send(TestNode.LOG, List.of(first.to(2, 2)));
				assertThat(this.two.received()).containsOnly(first.to(2, 2));
			});
			assertThat(this.one.disconnected()).as("told once, not at every attempt in vain").containsExactly(TWO);
		}
	}

	@Test
	void aNodeThatStopsIsLeftAtOnceAndFoundAgain() {
		StreamSettings like = TestNode.settings();
		StreamSettings patient = new StreamSettings(like.path(), like.maxFrameBytes(), like.connectTimeout(),
				like.answerTimeout(), like.silenceTimeout(), like.minBackoff(), like.maxBackoff(),
				Duration.ofSeconds(20), like.maxQueuedMessages(), like.maxQueuedBytes());
		try (TestNode first = start(1, like); TestNode second = start(2, patient)) {
			awaitConnected();

			long begin = System.nanoTime();
			second.transport.close();
			assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(patient.closeTimeout());
			patiently().until(() -> !isConnected(first));
			patiently()
				.untilAsserted(() -> assertThat(first.transport.connections().get(TWO).detail()).contains("503"));

			patiently().untilAsserted(() -> assertThat(this.one.disconnected()).containsExactly(TWO));
			second.start(this.two);
			patiently().untilAsserted(() -> assertThat(this.one.connected()).containsExactly(TWO, TWO));
		}
	}

	@Test
	void aSenderLearnsWhyItsStreamWasEnded(CapturedOutput output) {
		StreamSettings small = settings(1 << 20, Duration.ofMinutes(1), 10_000);
		try (TestNode first = start(1, TestNode.settings(Duration.ofMinutes(1))); TestNode second = start(2, small)) {
			awaitConnected();

			first.transport.send(TestNode.LOG, List.of(proposal(second.pid, 2 << 20)));

			patiently().untilAsserted(() -> assertThat(output).contains("ended the stream: status 413"));
			patiently().untilAsserted(() -> assertThat(this.one.connected()).hasSizeGreaterThan(1).containsOnly(TWO));
			patiently().untilAsserted(() -> {
				// The second node may ask for another stream only now.
				first.transport.send(TestNode.LOG, List.of(first.to(2, 1)));
				assertThat(this.two.received()).containsOnly(first.to(2, 1));
			});
			assertThat(this.one.disconnected()).as("it broke, and was back at the first attempt").isEmpty();
		}
	}

	@Test
	void whatDoesNotFitTheQueueIsDroppedAndNoCallerWaits() throws IOException {
		try (StuckPeer stuck = new StuckPeer()) {
			this.ports.put(TWO, stuck.port());
			try (TestNode first = start(1, settings(32 << 20, Duration.ofMinutes(1), 100))) {
				patiently().until(() -> isConnected(first));
				Envelope large = proposal(TWO, 1 << 20);

				first.transport.send(TestNode.LOG, Collections.nCopies(500, large));

				PeerConnection connection = first.transport.connections().get(TWO);
				assertThat(connection.dropped()).isPositive();
				assertThat(connection.sent() + connection.dropped()).isBetween(400L, 500L);
				first.transport.send(TestNode.LOG, List.of(first.to(2, 1)));
				assertThat(isConnected(first)).isTrue();
			}
		}
	}

	@Test
	@Tag("full")
	void aPeerOfWhichNothingIsHeardIsConnectedAnew() throws IOException {
		try (StuckPeer stuck = new StuckPeer()) {
			this.ports.put(TWO, stuck.port());
			try (TestNode first = start(1, settings(32 << 20, Duration.ofMillis(300), 100))) {
				patiently().untilAsserted(() -> assertThat(stuck.questions()).isGreaterThanOrEqualTo(3));
				patiently().untilAsserted(
						() -> assertThat(this.one.connected()).hasSizeGreaterThanOrEqualTo(2).containsOnly(TWO));
				patiently().untilAsserted(() -> assertThat(this.one.disconnected()).contains(TWO));
				assertThat(first.transport.connections().get(TWO).bytesReceived()).isZero();
			}
		}
	}

	@Test
	@Tag("full")
	void aConnectionThatTakesNothingIsCut() throws IOException {
		try (StuckPeer stuck = new StuckPeer()) {
			this.ports.put(TWO, stuck.port());
			try (TestNode first = start(1, settings(32 << 20, Duration.ofSeconds(1), 100))) {
				patiently().until(() -> isConnected(first));

				first.transport.send(TestNode.LOG, Collections.nCopies(50, proposal(TWO, 1 << 20)));

				patiently().untilAsserted(() -> assertThat(this.one.connected()).hasSizeGreaterThanOrEqualTo(2));
				stuck.awaitEndOfFirstConnection();
				assertThat(first.transport.connections().get(TWO).dropped()).isPositive();
			}
		}
	}

	@Test
	@Tag("full")
	void aConnectionOnWhichAnAnswerStopsIsCut() throws IOException {
		StreamSettings like = TestNode.settings();
		StreamSettings impatient = new StreamSettings(like.path(), like.maxFrameBytes(), like.connectTimeout(),
				Duration.ofSeconds(1), like.silenceTimeout(), like.minBackoff(), like.maxBackoff(), like.closeTimeout(),
				like.maxQueuedMessages(), like.maxQueuedBytes());
		try (StuckPeer stuck = new StuckPeer("HTTP/1.1 403 Forbidden\r\nContent-Length: 1000\r\n\r\nThis node")) {
			this.ports.put(TWO, stuck.port());
			try (TestNode first = start(1, impatient)) {
				patiently().untilAsserted(() -> assertThat(stuck.questions()).isGreaterThanOrEqualTo(2));

				stuck.awaitEndOfFirstConnection();
				assertThat(first.transport.connections().get(TWO).detail()).startsWith("cannot be reached: ");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "200 OK\r\nContent-Length: 7", "200 OK\r\nOmniPaxos-Storage: a\r\nContent-Length: 7",
			"204 No Content" })
	void whateverElseAnswersIsNoPeer(String head) throws IOException {
		try (StuckPeer other = new StuckPeer("HTTP/1.1 %s\r\nConnection: close\r\n\r\nWelcome".formatted(head))) {
			this.ports.put(TWO, other.port());
			try (TestNode first = start(1, TestNode.settings())) {
				patiently().untilAsserted(() -> assertThat(first.transport.connections().get(TWO).detail())
					.isEqualTo("is not accepted by this node: No OmniPaxos node answers at http://127.0.0.1:%d%s."
						.formatted(other.port(), TestNode.PATH) + " Check 'omnipaxos.peers.2'"));
				assertThat(this.one.connected()).isEmpty();
			}
		}
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '"', textBlock = """
			http://kv-2.invalid:8080, the name 'kv-2.invalid' has no address. Check 'omnipaxos.peers.2'
			http://127.0.0.1:1, "no server takes connections there. Start it, or check 'omnipaxos.peers.2'"
			""")
	void anAddressThatLeadsNowhereIsNamed(URI nowhere, String reason) {
		PeerStreams transport = new PeerStreams(TestNode.settings(), StreamSecurity.NONE,
				Map.of(TWO, nowhere, new NodeId(3), nowhere));
		try (transport) {
			transport.start(TestNode.local(ONE), this.one);

			patiently().untilAsserted(() -> assertThat(transport.connections().get(TWO).detail())
				.isEqualTo("cannot be reached: " + reason));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"detail\":\"a\\nERROR b\",\"action\":\"c\"}", "\"a\\nERROR b\"", "a\nERROR b" })
	void whatAnotherServerSaysStaysOnOneLine(String body, CapturedOutput output) throws IOException {
		String head = "HTTP/1.1 403 No\r\nContent-Length: %s\r\n\r\n".formatted(body.length());
		assertThatStaysOnOneLine(head + body, output);
		assertThat(output).contains("refused the stream: status 403, ");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "a\nERROR %s\r\n\r\n", "HTTP/1.1 403 No\r\na:\u0085ERROR %s\r\nContent-Length: -1\r\n\r\n" })
	@Tag("full")
	void norDoesItForgeOneWithWhatIsNoAnswer(String answer, CapturedOutput output) throws IOException {
		assertThatStaysOnOneLine(answer.formatted("b".repeat(100_000)), output);
	}

	private void assertThatStaysOnOneLine(String answer, CapturedOutput output) throws IOException {
		try (StuckPeer other = new StuckPeer(answer)) {
			this.ports.put(TWO, other.port());
			try (TestNode first = start(1, TestNode.settings())) {
				patiently().untilAsserted(
						() -> assertThat(first.transport.connections().get(TWO).detail()).isNotEqualTo("not opened yet")
							.doesNotEndWith("in time")
							.hasSizeLessThan(1_500)
							.doesNotContain("\n", "\r", "\u0085"));
			}
		}
		assertThat(output.getOut().lines()).allSatisfy((line) -> assertThat(line).hasSizeLessThan(2_000))
			.noneMatch((line) -> line.startsWith("ERROR"));
	}

	/**
	 * The log contains the node's previous address, and the settings the possible new
	 * one.
	 */
	@Test
	@Tag("full")
	void eachOfTwoAddressesIsReportedOnceWithWhatIsWrongThere(CapturedOutput output) throws IOException {
		try (StuckPeer named = new StuckPeer("HTTP/1.1 404 None\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
				StuckPeer set = new StuckPeer("HTTP/1.1 421 Other\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")) {
			LocalNode self = TestNode.local(ONE);
			PeerStreams transport = new PeerStreams(StreamSecurity.NONE,
					Map.of(TWO, URI.create("http://127.0.0.1:" + set.port())));
			try (transport) {
				transport
					.start(new LocalNode(self.cluster(), ONE, 1, self.storageId(), self.peerStorageIds(), self.config(),
							new Peers(self.config().cluster(), Map.of(TWO, "http://127.0.0.1:" + named.port()), false)),
							this.one);
				patiently().until(() -> named.questions() > 3 && set.questions() > 3);
			}
			assertThat(output.getOut().lines().filter((line) -> line.endsWith("trying again")))
				.satisfiesExactlyInAnyOrder(
						(line) -> assertThat(line)
							.contains(":%s/omnipaxos/stream refused the stream: status 404".formatted(named.port())),
						(line) -> assertThat(line)
							.contains(":%s/omnipaxos/stream refused the stream: status 421".formatted(set.port())));
		}
	}

	@Test
	void aPeerWithoutItsContextPathIsToldOfIt() {
		IntFunction<ConfigurableServletWebServerFactory> shop = (port) -> {
			TomcatServletWebServerFactory factory = TestNode.tomcat(port);
			factory.setContextPath("/shop");
			return factory;
		};
		try (TestNode first = new TestNode(1, TestNode.settings(), this.ports, shop).start(this.one);
				TestNode second = new TestNode(2, TestNode.settings(), this.ports, shop).start(this.two)) {
			patiently()
				.untilAsserted(() -> assertThat(first.transport.connections().get(second.pid).detail()).startsWith(
						"refused the stream: status 404, there is no /omnipaxos/stream. If the application of node 2"
								+ " has the same context path as this one, add /shop to 'omnipaxos.peers.2'"));
		}
	}

	@Test
	void aPeerThatIsKilledHasClosedTheConnection(CapturedOutput output) throws IOException {
		try (StuckPeer peer = new StuckPeer()) {
			this.ports.put(TWO, peer.port());
			try (TestNode first = start(1, TestNode.settings())) {
				patiently().until(() -> isConnected(first));

				peer.die();

				patiently().untilAsserted(() -> assertThat(output).contains("was lost: it has closed the connection"));
				patiently().untilAsserted(() -> assertThat(first.transport.connections().get(TWO).detail())
					.startsWith("cannot be reached: no server takes connections there"));
			}
		}
	}

	@Test
	@Tag("full")
	void anAttemptThatFailsOnThisNodeIsNotTheLast() throws IOException {
		LocalNode self = TestNode.local(ONE);
		LocalNode failing = new LocalNode(self.cluster(), ONE, 1, self.storageId(), new FailingIds(), self.config());
		try (StuckPeer peer = new StuckPeer()) {
			Map<NodeId, URI> peers = Map.of(TWO, URI.create("http://127.0.0.1:" + peer.port()), new NodeId(3),
					URI.create("http://127.0.0.1:1"));
			try (PeerStreams transport = new PeerStreams(TestNode.settings(), StreamSecurity.NONE, peers)) {
				transport.start(failing, this.one);

				patiently().untilAsserted(() -> assertThat(this.one.connected()).containsExactly(TWO));
			}
		}
	}

	private TestNode start(long pid, StreamSettings settings) {
		return new TestNode(pid, settings, this.ports).start((pid == 1) ? this.one : this.two);
	}

	private static StreamSettings settings(int maxFrameBytes, Duration silenceTimeout, int maxQueuedMessages) {
		StreamSettings like = TestNode.settings();
		return new StreamSettings(like.path(), maxFrameBytes, like.connectTimeout(), like.answerTimeout(),
				silenceTimeout, like.minBackoff(), like.maxBackoff(), Duration.ofMillis(200), maxQueuedMessages,
				like.maxQueuedBytes());
	}

	private static Envelope proposal(NodeId to, int bytes) {
		Entry entry = new Entry.Command(new ProposalId(ONE, 1, 1), Payload.of(new byte[bytes]));
		return new Envelope(ONE, to, 1, new Propose(List.of(entry)));
	}

	private void awaitConnected() {
		patiently().untilAsserted(() -> assertThat(this.one.connected()).contains(TWO));
		patiently().untilAsserted(() -> assertThat(this.two.connected()).contains(ONE));
	}

	private static boolean isConnected(TestNode node) {
		PeerConnection connection = node.transport.connections().get(TWO);
		return connection != null && connection.connected();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

	/** Fails in unexpected ways, and then returns that the peer is unknown. */
	private static final class FailingIds implements PeerStorageIds {

		private final AtomicInteger questions = new AtomicInteger();

		@Override
		public Optional<String> peerStorageId(NodeId peer) {
			return switch (this.questions.getAndIncrement()) {
				case 0 -> throw new IllegalStateException("The first attempt fails");
				case 1 -> throw new OutOfMemoryError("unable to create native thread");
				default -> Optional.empty();
			};
		}

		@Override
		public void rememberPeer(NodeId peer, String storageId) {
			// Never called, as no peer opens a stream.
		}

	}

}
