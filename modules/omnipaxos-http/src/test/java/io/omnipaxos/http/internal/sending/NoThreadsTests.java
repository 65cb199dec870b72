package io.omnipaxos.http.internal.sending;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.HandMadeStream;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.http.PeerStreamServlet;
import io.omnipaxos.http.RecordingHandler;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StuckPeer;
import io.omnipaxos.http.TestNode;
import io.omnipaxos.http.internal.receiving.IncomingStreams;
import io.omnipaxos.http.internal.recognising.PeerCertificates;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.PeerRecognition;
import io.omnipaxos.http.internal.recognising.StreamAdmission;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.server.ServletExchange;
import io.omnipaxos.http.internal.server.ServletPeerRequest;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameFormat;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.core.StandardContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.servlet.ServletRegistrationBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** A temporary lack of threads must not disconnect a peer permanently. */
class NoThreadsTests {

	private static final NodeId TWO = new NodeId(2);

	private static final LocalNode SELF = TestNode.local(new NodeId(1));

	private static final FrameCodec CODEC = new FrameCodec(FrameFormat.CBOR, 1 << 20);

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

	private final ExecutorService readers = Executors.newCachedThreadPool(NoThreadsTests::noThread);

	private final IncomingStreams streams = streams();

	private TomcatWebServer server;

	@BeforeEach
	void startServer() throws IOException {
		TomcatServletWebServerFactory factory = TestNode.tomcat(0);
		factory.setAddress(InetAddress.getByName("127.0.0.1"));
		this.server = (TomcatWebServer) factory
			.getWebServer(new ServletRegistrationBean<>(new StreamServlet(), TestNode.PATH)::onStartup);
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop();
		this.server.destroy();
		this.readers.shutdownNow();
		this.executor.shutdownNow();
	}

	@Test
	@Tag("full")
	void aStreamThatNoThreadCanReadIsOverAndItsPeerIsTold() throws Exception {
		URI uri = URI.create("http://127.0.0.1:%d%s".formatted(this.server.getPort(), TestNode.PATH));
		for (int number = 1; number <= 8; number++) {
			try (HandMadeStream stream = HandMadeStream.open(uri, HandMadeStream.headers(number))) {
				assertThat(stream.status()).isEqualTo(500);
			}
		}

		StreamOpening next = StreamOpening.read(HandMadeStream.headers(9)::get, new FormatLevel());
		assertThatNoException().as("none of them counts as open").isThrownBy(() -> this.streams.receive(next));
		StandardContext context = (StandardContext) this.server.getTomcat().getHost().findChildren()[0];
		Awaitility.await().untilAsserted(() -> assertThat(context.getInProgressAsyncCount()).isZero());
	}

	/** Otherwise, the client would not recover when threads are available again. */
	@Test
	void aPeerIsSpokenToAllTheSame() throws IOException {
		RecordingHandler handler = new RecordingHandler();
		try (StuckPeer peer = new StuckPeer()) {
			link(URI.create("http://127.0.0.1:" + peer.port()), handler).open();

			Awaitility.await().untilAsserted(() -> assertThat(handler.connected()).containsExactly(TWO));
		}
	}

	/**
	 * Fails like the start of a thread. Tested in this way, because the pool of Java 25
	 * does not request this thread itself.
	 */
	private static Thread noThread(Runnable task) {
		throw new OutOfMemoryError("unable to create native thread");
	}

	private IncomingStreams streams() {
		RecordingHandler handler = new RecordingHandler();
		URI nowhere = URI.create("http://127.0.0.1:1");
		PeerLinks links = new PeerLinks((peer) -> link(nowhere, handler));
		links.change(List.of(TWO));
		PeerDirectory directory = directory(nowhere);
		return new IncomingStreams(directory, new StreamAdmission(directory, false, handler),
				new PeerRecognition(SELF.peerStorageIds()), handler, links, this.readers);
	}

	private static PeerDirectory directory(URI address) {
		return new PeerDirectory(SELF, new NodeAddresses(Map.of(TWO, address), null), false);
	}

	private PeerLink link(URI address, RecordingHandler handler) {
		PeerHttp http = new PeerHttp(Duration.ofSeconds(1), new ClientExecutor(this.readers, this.executor),
				StreamSecurity.NONE, new PeerCertificates((peer) -> List.of(address), List.of()));
		StreamClient client = new StreamClient(http, directory(address), TWO,
				new PeerRecognition(SELF.peerStorageIds()), TestNode.settings(), () -> "");
		return new PeerLink(client, CODEC, TestNode.settings(), this.executor, handler, Map::of);
	}

	/** Accepts streams like {@link PeerStreamServlet}. */
	private final class StreamServlet extends HttpServlet {

		private static final long serialVersionUID = 1L;

		@Override
		protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
			if (ServletExchange.answerRefusal(request, response)) {
				return;
			}
			ServletPeerRequest stream = new ServletPeerRequest(request, response);
			try {
				NoThreadsTests.this.streams.take(StreamOpening.read(request::getHeader, new FormatLevel()), CODEC,
						stream);
			}
			catch (StreamRefusedException ex) {
				stream.refuse(ex);
			}
		}

	}

}
