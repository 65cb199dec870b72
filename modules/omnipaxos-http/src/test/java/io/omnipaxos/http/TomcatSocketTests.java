package io.omnipaxos.http;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.server.TomcatSocket;
import io.omnipaxos.node.TransportHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;

import static org.awaitility.Awaitility.await;

/**
 * Readers wait at the socket. If a version of Tomcat prevented that, streams would still
 * work, and only these tests would fail.
 */
@Tag("full")
class TomcatSocketTests {

	@Test
	void aReaderWaitsAtTheSocketUntilItsServerStops() {
		check(StreamSecurity.NONE, TestNode::tomcat);
	}

	@Test
	void soDoesAReaderWithTls(@TempDir Path directory) throws Exception {
		TestAuthority authority = new TestAuthority(directory, "authority");
		Path keys = authority.issue("kv");
		check(new StreamSecurity(List.of(), Duration.ofMinutes(1), authority.bundle(keys), List.of("kv"), false),
				(port) -> {
					TomcatServletWebServerFactory tomcat = TestNode.tomcat(port);
					tomcat.setSsl(authority.server(keys));
					return tomcat;
				});
	}

	private static void check(StreamSecurity security, IntFunction<ConfigurableServletWebServerFactory> servers) {
		Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);
		Receiver receiver = new Receiver();
		try (TestNode one = new TestNode(1, TestNode.settings(), security, ports, servers);
				TestNode two = new TestNode(2, TestNode.settings(), security, ports, servers)) {
			one.start(new RecordingHandler());
			two.start(receiver);

			await().until(() -> {
				boolean waits = receiver.readerIsIn(TomcatSocket.class.getName());
				one.transport.send(TestNode.LOG, List.of(one.to(2, 1)));
				return waits;
			});

			two.stopServer();
			await().until(() -> !receiver.readerIsIn("io.omnipaxos"));
			two.startServer();
		}
	}

	private static final class Receiver implements TransportHandler {

		private final AtomicReference<Thread> reader = new AtomicReference<>();

		@Override
		public void received(String log, List<Envelope> messages) {
			this.reader.set(Thread.currentThread());
		}

		@Override
		public void connected(NodeId peer) {
			// Messages are sent until one arrives.
		}

		@Override
		public void disconnected(NodeId peer) {
			// The third node never runs.
		}

		boolean readerIsIn(String classPrefix) {
			Thread thread = this.reader.get();
			return thread != null && Arrays.stream(thread.getStackTrace())
				.anyMatch((frame) -> frame.getClassName().startsWith(classPrefix));
		}

	}

}
