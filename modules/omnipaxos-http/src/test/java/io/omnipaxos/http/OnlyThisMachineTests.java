package io.omnipaxos.http;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import org.awaitility.Awaitility;
import org.eclipse.jetty.server.HttpConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * If all peers have loopback addresses and there is no authentication, streams are only
 * accepted from the same machine. Here, the web server reports a public address for each
 * connection.
 */
@ExtendWith(OutputCaptureExtension.class)
class OnlyThisMachineTests {

	private static final NodeId ONE = new NodeId(1);

	private static final InetSocketAddress REACHED_BY_OTHERS = new InetSocketAddress("192.0.2.7", 8080);

	@Test
	void takesNoStreamOfAnotherMachine(CapturedOutput output) {
		RecordingHandler one = new RecordingHandler();
		Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);
		try (TestNode first = new TestNode(1, TestNode.settings(), ports, OnlyThisMachineTests::reachedByOthers)
			.start(one); TestNode second = new TestNode(2, TestNode.settings(), ports).start(new RecordingHandler())) {
			Awaitility.await()
				.untilAsserted(() -> assertThat(second.transport.connections().get(ONE).detail())
					.startsWith("refused the stream: status 403, This node has no secret, so it only accepts streams"
							+ " from its own machine, and none through a proxy. Set 'omnipaxos.transport.secret' to the same secret on every node"));

			assertThat(first.transport.connections().get(second.pid).bytesReceived()).isZero();
			assertThat(output).containsOnlyOnce("Refused a client at 127.0.0.1. This node has no secret");
		}
	}

	/** A client that does not ask first is refused, too. */
	@Test
	@Tag("full")
	void takesNoStreamThatWasNotAskedFor() throws Exception {
		Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);
		RecordingHandler one = new RecordingHandler();
		try (TestNode first = new TestNode(1, TestNode.settings(), ports, OnlyThisMachineTests::reachedByOthers)
			.start(one); HandMadeStream stream = HandMadeStream.open(first.uri(), HandMadeStream.headers(1))) {
			assertThat(stream.status()).isEqualTo(403);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "Forwarded", "X-Forwarded-For", "X-Real-IP", "Via" })
	@Tag("full")
	void takesNoStreamThatAProxyHasRelayed(String header) throws Exception {
		Map<String, String> headers = new HashMap<>(HandMadeStream.headers(1));
		headers.put(header, "for=127.0.0.1");
		try (TestNode first = new TestNode(1, TestNode.settings(), TestNode.freePorts(1, 2, 3))
			.start(new RecordingHandler()); HandMadeStream stream = HandMadeStream.open(first.uri(), headers)) {
			assertThat(stream.status()).isEqualTo(403);
		}
	}

	private static ConfigurableServletWebServerFactory reachedByOthers(int port) {
		JettyServletWebServerFactory factory = new JettyServletWebServerFactory(port);
		factory.addServerCustomizers((server) -> Stream.of(server.getConnectors())
			.flatMap((connector) -> connector.getConnectionFactories().stream())
			.filter(HttpConfiguration.ConnectionFactory.class::isInstance)
			.map((connections) -> ((HttpConfiguration.ConnectionFactory) connections).getHttpConfiguration())
			.forEach((configuration) -> configuration.setLocalAddress(REACHED_BY_OTHERS)));
		return factory;
	}

}
