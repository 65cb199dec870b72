package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.TransportHandler;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;

/**
 * Measures the round-trip time of a message over two open streams on the loopback
 * interface, through Tomcat and through separate ports. Run its {@code main}.
 */
final class RoundTripMain {

	private static final int ROUNDS = 50_000;

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private RoundTripMain() {
	}

	public static void main(String[] args) throws Exception {
		TestAuthority authority = new TestAuthority(Files.createTempDirectory("round-trip"), "authority");
		Path keys = authority.issue("kv");
		for (int run = 0; run < 3; run++) {
			throughTomcat("Tomcat", StreamSecurity.NONE, TestNode::tomcat);
			throughOwnPorts("own ports", StreamSecurity.NONE);
			StreamSecurity tls = new StreamSecurity(List.of(), Duration.ofMinutes(1), authority.bundle(keys),
					List.of("kv"), false);
			throughTomcat("Tomcat, TLS", tls, (port) -> {
				TomcatServletWebServerFactory tomcat = TestNode.tomcat(port);
				tomcat.setSsl(authority.server(keys));
				return tomcat;
			});
			throughOwnPorts("own ports, TLS", tls);
		}
	}

	private static void throughTomcat(String way, StreamSecurity security,
			IntFunction<ConfigurableServletWebServerFactory> servers) throws InterruptedException {
		Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);
		try (TestNode one = new TestNode(1, TestNode.settings(), security, ports, servers);
				TestNode two = new TestNode(2, TestNode.settings(), security, ports, servers)) {
			measure(way, one.transport, two.transport);
		}
	}

	private static void throughOwnPorts(String way, StreamSecurity security) throws IOException, InterruptedException {
		String scheme = (security.tls() != null) ? "https" : "http";
		Map<NodeId, URI> ports = TestNode.freePorts(1, 2, 3)
			.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey,
					(port) -> URI.create(scheme + "://127.0.0.1:" + port.getValue())));
		PeerStreams one = new PeerStreams(security, ports);
		PeerStreams two = new PeerStreams(security, ports);
		PeerStreamServer first = listen(one, ports.get(ONE));
		PeerStreamServer second = listen(two, ports.get(TWO));
		try (first; second; one; two) {
			measure(way, one, two);
		}
	}

	private static PeerStreamServer listen(PeerStreams streams, URI address) throws IOException {
		return new PeerStreamServer(streams, new InetSocketAddress(address.getHost(), address.getPort()));
	}

	private static void measure(String way, PeerStreams one, PeerStreams two) throws InterruptedException {
		CountDownLatch connected = new CountDownLatch(2);
		Waker waker = new Waker(Thread.currentThread(), connected);
		one.start(TestNode.local(ONE), waker);
		two.start(TestNode.local(TWO), new Echo(two, connected));
		connected.await();
		for (int part = 0; part < 3; part++) {
			long[] nanos = new long[ROUNDS];
			for (int i = 0; i < ROUNDS; i++) {
				long begin = System.nanoTime();
				waker.arrived = false;
				one.send(TestNode.LOG, List.of(TestNode.heartbeat(1, 2, i + 1)));
				while (!waker.arrived) {
					LockSupport.park();
				}
				nanos[i] = System.nanoTime() - begin;
			}
			Arrays.sort(nanos);
			System.out.printf("%-16s median %.1f us, p99 %.1f us%n", way, nanos[ROUNDS / 2] / 1e3,
					nanos[ROUNDS * 99 / 100] / 1e3);
		}
	}

	private static final class Waker implements TransportHandler {

		private final Thread thread;

		private final CountDownLatch connected;

		volatile boolean arrived;

		Waker(Thread thread, CountDownLatch connected) {
			this.thread = thread;
			this.connected = connected;
		}

		@Override
		public void received(String log, List<Envelope> messages) {
			this.arrived = true;
			LockSupport.unpark(this.thread);
		}

		@Override
		public void connected(NodeId peer) {
			this.connected.countDown();
		}

		@Override
		public void disconnected(NodeId peer) {
			// The measurement has ended.
		}

	}

	private record Echo(PeerStreams streams, CountDownLatch connected) implements TransportHandler {

		@Override
		public void received(String log, List<Envelope> messages) {
			this.streams.send(log, List.of(TestNode.heartbeat(2, 1, 1)));
		}

		@Override
		public void connected(NodeId peer) {
			this.connected.countDown();
		}

		@Override
		public void disconnected(NodeId peer) {
			// The measurement has ended.
		}

	}

}
