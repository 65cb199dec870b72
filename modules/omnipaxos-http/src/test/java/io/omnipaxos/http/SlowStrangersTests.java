package io.omnipaxos.http;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import org.apache.coyote.AbstractProtocol;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Thousands of connections send nothing, or too little. The peers' streams continue, new
 * ones can be opened, no threads remain blocked, and the web server closes all of these
 * connections.
 */
@Tag("long")
class SlowStrangersTests {

	/** Few, so that blocked threads have an effect. */
	private static final int REQUEST_THREADS = 10;

	private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(2);

	private static final StreamSecurity LOCKED = new StreamSecurity(List.of("a secret that only the nodes know"),
			Duration.ofMinutes(1), null, List.of(), false);

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler two = new RecordingHandler();

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	private AbstractProtocol<?> protocol;

	private TestNode node;

	@AfterEach
	void stopNode() {
		this.node.close();
	}

	@Test
	void connectionsThatAreHalfOpenAreLetGo() throws Exception {
		long before = threads("omnipaxos-from-peer");
		start(LOCKED);
		try (TestNode peer = peer(LOCKED); Strangers strangers = new Strangers(this.node.uri())) {
			exchange(peer, 1);

			strangers.open(1_000, "").open(500, "GET /omni").open(500, head("GET", "OmniPaxos-From: 2\r\n"));

			exchange(peer, 2);
			reconnect(peer);
			exchange(peer, 3);
			// A stream and a trial for each of two nodes, before and after the restart.
			assertThat(threads("omnipaxos-from-peer")).isLessThanOrEqualTo(before + 8);
			patiently().untilAsserted(() -> assertThat(strangers.stillOpen()).isZero());
			exchange(peer, 4);
		}
	}

	/**
	 * Without authentication, any client can impersonate a peer, but the number of
	 * streams is limited.
	 */
	@Test
	void silentStreamsAreBoundedAndLetGo() throws Exception {
		long before = threads("omnipaxos-from-peer");
		start(StreamSecurity.NONE);
		try (Strangers strangers = new Strangers(this.node.uri())) {
			for (int number = 1; number <= 5 * REQUEST_THREADS; number++) {
				strangers.open(1, head("POST", headers(number)) + "\r\n");
			}

			patiently().until(() -> strangers.stillOpen() <= 8);
			assertThat(threads("omnipaxos-from-peer")).isLessThanOrEqualTo(before + 8);
			patiently().untilAsserted(() -> assertThat(strangers.stillOpen()).isZero());
		}
		try (TestNode peer = peer(StreamSecurity.NONE)) {
			exchange(peer, 1);
		}
	}

	private void start(StreamSecurity security) {
		this.node = new TestNode(1, TestNode.settings(), security, this.ports, this::server).start(this.one);
	}

	private TomcatServletWebServerFactory server(int port) {
		TomcatServletWebServerFactory factory = TestNode.tomcat(port);
		factory.addProtocolHandlerCustomizers((handler) -> {
			this.protocol = (AbstractProtocol<?>) handler;
			this.protocol.setMinSpareThreads(REQUEST_THREADS);
			this.protocol.setMaxThreads(REQUEST_THREADS);
			this.protocol.setConnectionTimeout((int) CONNECTION_TIMEOUT.toMillis());
		});
		return factory;
	}

	private TestNode peer(StreamSecurity security) {
		return new TestNode(2, TestNode.settings(), security, this.ports, TestNode::tomcat).start("storage-of-2",
				this.two);
	}

	/** A peer that restarts has to reconnect, which requires a request thread. */
	private void reconnect(TestNode peer) {
		peer.transport.close();
		peer.start("storage-of-2", this.two);
	}

	/** Sends messages repeatedly like real peers, so that lost ones do not matter. */
	private void exchange(TestNode peer, int round) {
		patiently().until(() -> {
			peer.transport.send(TestNode.LOG, List.of(peer.to(1, round)));
			this.node.transport.send(TestNode.LOG, List.of(this.node.to(2, round)));
			return this.one.received().contains(peer.to(1, round))
					&& this.two.received().contains(this.node.to(2, round));
		});
	}

	private static long threads(String name) {
		return Thread.getAllStackTraces().keySet().stream().filter((thread) -> thread.getName().equals(name)).count();
	}

	private static String headers(long number) {
		return HandMadeStream.headers(number)
			.entrySet()
			.stream()
			.map((header) -> "%s: %s\r\n".formatted(header.getKey(), header.getValue()))
			.collect(Collectors.joining());
	}

	private static String head(String method, String headers) {
		return "%s %s HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n%s".formatted(method, TestNode.PATH,
				headers);
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
