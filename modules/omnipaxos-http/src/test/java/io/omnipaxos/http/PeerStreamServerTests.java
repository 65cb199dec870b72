package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Streams that arrive at a separate port, through the JDK's web server. */
class PeerStreamServerTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private static final byte[] NOT_A_FRAME = ByteBuffer.allocate(104).putInt(100).array();

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler two = new RecordingHandler();

	@Test
	void messagesArrive() throws IOException {
		try (Node first = node(ONE, StreamSecurity.NONE, this.one);
				Node second = node(TWO, StreamSecurity.NONE, this.two)) {
			assertThatMessagesArrive(first, second);
		}
	}

	@Test
	@Tag("full")
	void messagesArriveOverTlsAndKeysAreChanged(@TempDir Path directory) throws IOException {
		TestAuthority authority = new TestAuthority(directory, "authority");
		try (Node first = node(ONE, with(authority.bundle(authority.issue("kv-1"))), this.one);
				Node second = node(TWO, with(authority.bundle(authority.issue("kv-2"))), this.two)) {
			assertThatMessagesArrive(first, second);

			first.streams().renew(authority.bundle(authority.issue("kv-1")));
			first.server().renew();

			patiently().untilAsserted(() -> assertThat(this.one.connected()).hasSizeGreaterThan(1));
			patiently().untilAsserted(() -> assertThat(this.two.connected()).hasSizeGreaterThan(1));
		}
	}

	@Test
	void gatheredMessagesLeaveWhenTheActionEnds() throws IOException {
		try (Node first = node(ONE, StreamSecurity.NONE, this.one);
				Node second = node(TWO, StreamSecurity.NONE, this.two)) {
			assertThatMessagesArrive(first, second);

			first.streams().gather(() -> {
				first.streams().send(TestNode.LOG, List.of(TestNode.heartbeat(1, 2, 2)));
				first.streams().send(TestNode.LOG, List.of(TestNode.heartbeat(1, 2, 3)));
			});

			patiently().untilAsserted(() -> assertThat(this.two.received()).endsWith(TestNode.heartbeat(1, 2, 2),
					TestNode.heartbeat(1, 2, 3)));
		}
	}

	@Test
	@Tag("full")
	void withoutKeysOfItsOwnANodeChecksCertificatesAsTheJvmDoes(@TempDir Path directory) throws IOException {
		TestAuthority authority = new TestAuthority(directory, "authority");
		PeerStreams plain = new PeerStreams(TestNode.settings(), StreamSecurity.NONE, addresses("https"));
		try (Node first = node(ONE, with(authority.bundle(authority.issue("kv-1"))), this.one); plain) {
			plain.start(TestNode.local(TWO), this.two);

			patiently().untilAsserted(() -> assertThat(plain.connections().get(ONE).detail()).contains("PKIX"));
			assertThat(first.streams().connections().get(TWO).bytesReceived()).isZero();
		}
	}

	@Test
	@Tag("full")
	void whoShowsNoCertificateIsNotHeard(@TempDir Path directory) throws IOException {
		TestAuthority authority = new TestAuthority(directory, "authority");
		PeerStreams withoutKey = streams(TWO, with(authority.bundleWithoutKey()));
		try (Node first = node(ONE, with(authority.bundle(authority.issue("kv-1"))), this.one); withoutKey) {
			withoutKey.start(TestNode.local(TWO), this.two);

			patiently().untilAsserted(
					() -> assertThat(withoutKey.connections().get(ONE).detail()).startsWith("cannot be reached"));
			assertThat(first.streams().connections().get(TWO).bytesReceived()).isZero();
		}
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new PeerStreamServer(withoutKey, new InetSocketAddress("127.0.0.1", 0)))
			.withMessageContaining("needs a key");
	}

	/**
	 * For example, the peer has lost its power, so that not even the end of the stream
	 * arrives.
	 */
	@Test
	@Tag("full")
	void aStreamThatItsPeerNeverEndsIsCutByANodeThatStops() throws IOException {
		try (Node node = node(ONE, StreamSecurity.NONE, this.one);
				HandMadeStream stream = HandMadeStream.open(node.uri(), HandMadeStream.headers(1))) {
			awaitRead(stream);
			node.streams().close();
			stream.awaitEnd();
		}
	}

	@Test
	void aStreamOnWhichNothingComesIsCut() throws IOException {
		StreamSettings impatient = TestNode.settings(Duration.ofMillis(100));
		try (Node node = start(ONE, new PeerStreams(impatient, StreamSecurity.NONE, addresses("http")), this.one);
				HandMadeStream stream = HandMadeStream.open(node.uri(), HandMadeStream.headers(1))) {
			stream.awaitEnd();
		}
	}

	@Test
	void aStreamThatIsRefusedInTheMiddleIsToldWhenItEnds() throws IOException {
		try (Node node = node(ONE, StreamSecurity.NONE, this.one);
				HandMadeStream stream = HandMadeStream.open(node.uri(), HandMadeStream.headers(1))) {
			assertThat(stream.send(NOT_A_FRAME).end().status()).isEqualTo(400);
		}
	}

	@Test
	@Tag("full")
	void strangersWhoseRequestsHaveNoEndAreToldAndLetGo() throws IOException {
		try (Node node = node(ONE, StreamSecurity.NONE, this.one); Strangers strangers = new Strangers(node.uri())) {
			strangers.open(50, "POST %s HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n"
				.formatted(TestNode.PATH));

			patiently().untilAsserted(() -> assertThat(strangers.stillOpen()).isZero());
			assertThat(strangers.answers()).hasSize(50)
				.allSatisfy((answer) -> assertThat(answer).startsWith("HTTP/1.1 400").contains("Peer stream refused"));
		}
	}

	@Test
	@Tag("full")
	void strangersWhoSendHalfARequestKeepNoPeerOut() throws IOException {
		try (Node first = node(ONE, StreamSecurity.NONE, this.one); Strangers strangers = new Strangers(first.uri())) {
			strangers.open(300, "GET /omni");

			try (Node second = node(TWO, StreamSecurity.NONE, this.two)) {
				assertThatMessagesArrive(first, second);
			}
			patiently().untilAsserted(() -> assertThat(strangers.stillOpen()).isZero());
		}
	}

	private void assertThatMessagesArrive(Node first, Node second) {
		patiently().untilAsserted(() -> assertThat(this.one.connected()).contains(TWO));
		patiently().untilAsserted(() -> assertThat(this.two.connected()).contains(ONE));

		first.streams().send(TestNode.LOG, List.of(TestNode.heartbeat(1, 2, 1)));
		second.streams().send(TestNode.LOG, List.of(TestNode.heartbeat(2, 1, 2)));

		patiently().untilAsserted(() -> assertThat(this.two.received()).containsExactly(TestNode.heartbeat(1, 2, 1)));
		patiently().untilAsserted(() -> assertThat(this.one.received()).containsExactly(TestNode.heartbeat(2, 1, 2)));
	}

	private void awaitRead(HandMadeStream stream) throws IOException {
		stream.send(HandMadeStream.frame(TestNode.heartbeat(2, 1, 1)));
		patiently().until(() -> !this.one.received().isEmpty());
	}

	private static StreamSecurity with(PeerTls tls) {
		return new StreamSecurity(List.of(), Duration.ofMinutes(1), tls, List.of("kv-{pid}"), false);
	}

	private Node node(NodeId pid, StreamSecurity security, RecordingHandler handler) throws IOException {
		return start(pid, streams(pid, security), handler);
	}

	private PeerStreams streams(NodeId pid, StreamSecurity security) {
		return new PeerStreams(TestNode.settings(Duration.ofMinutes(1)), security,
				addresses((security.tls() != null) ? "https" : "http"));
	}

	private Node start(NodeId pid, PeerStreams streams, RecordingHandler handler) throws IOException {
		PeerStreamServer server = new PeerStreamServer(streams,
				new InetSocketAddress("127.0.0.1", this.ports.get(pid)));
		streams.start(TestNode.local(pid), handler);
		return new Node(streams, server);
	}

	private Map<NodeId, URI> addresses(String scheme) {
		return this.ports.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey,
					(port) -> URI.create("%s://127.0.0.1:%d".formatted(scheme, port.getValue()))));
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().pollInterval(Duration.ofMillis(10));
	}

	private record Node(PeerStreams streams, PeerStreamServer server) implements AutoCloseable {

		URI uri() {
			return URI.create("http://127.0.0.1:%d%s".formatted(this.server.address().getPort(), TestNode.PATH));
		}

		@Override
		public void close() {
			this.streams.close();
			this.server.close();
		}

	}

}
