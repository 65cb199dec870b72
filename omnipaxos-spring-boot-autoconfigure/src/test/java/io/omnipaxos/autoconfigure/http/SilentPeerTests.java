package io.omnipaxos.autoconfigure.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.wire.Frame;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameException;
import io.omnipaxos.node.wire.FrameFormat;
import io.omnipaxos.node.wire.FrameWriter;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A peer has opened its stream, and then freezes. No timeout ends the stream or the wait
 * for it.
 */
@Tag("full")
class SilentPeerTests {

	private static final String[] NO_TIMEOUTS = { "spring.lifecycle.timeout-per-shutdown-phase=1h",
			"server.tomcat.connection-timeout=1h", "server.jetty.connection-idle-timeout=1h",
			"omnipaxos.transport.silence-timeout=10m" };

	@ParameterizedTest
	@ValueSource(strings = { "Tomcat", "Jetty" })
	void theApplicationStops(String server) throws IOException {
		try (ConfigurableApplicationContext application = server.equals("Tomcat")
				? StreamApplication.onTomcat(NO_TIMEOUTS) : StreamApplication.onJetty(NO_TIMEOUTS);
				Socket peer = new Socket(InetAddress.getLoopbackAddress(),
						application.getEnvironment().getRequiredProperty("local.server.port", int.class))) {
			peer.getOutputStream().write(streamWithOneFrame().getBytes(StandardCharsets.ISO_8859_1));
			OmniPaxosNode node = application.getBean(OmniPaxosNode.class);
			await().until(() -> node.transport().connections().get(new NodeId(2)).bytesReceived() > 0);

			assertThat(CompletableFuture.runAsync(application::close)).succeedsWithin(Patience.LIMIT);
		}
	}

	private static String streamWithOneFrame() throws FrameException {
		FrameWriter frames = new FrameWriter(new FrameCodec(FrameFormat.CBOR, 1 << 10));
		frames.write(
				new Frame("any", List.of(new Envelope(new NodeId(2), new NodeId(1), 1, new HeartbeatRequest(1, 1)))));
		String frame = new String(frames.take(), StandardCharsets.ISO_8859_1);
		List<String> lines = new ArrayList<>(List.of("POST /omnipaxos/stream HTTP/1.1", "Host: localhost",
				"Content-Type: application/cbor", "Transfer-Encoding: chunked"));
		StreamApplication.opening(1).forEach((name, value) -> lines.add(name + ": " + value));
		lines.addAll(List.of("", Integer.toHexString(frame.length()), frame, ""));
		return String.join("\r\n", lines);
	}

}
