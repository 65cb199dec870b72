package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DelayingRelayTests {

	private static final Duration DELAY = Duration.ofMillis(50);

	@Test
	@SuppressWarnings("try") // The relay is only used through its port.
	void passesBytesAndTheEndOnButNeverEarly() throws IOException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		int port = FreePorts.take();
		try (ServerSocket server = new ServerSocket(0, 1, loopback);
				DelayingRelay relay = new DelayingRelay(port, server.getLocalPort(), DELAY);
				Socket caller = new Socket(loopback, port)) {
			long begun = System.nanoTime();
			try (Socket called = server.accept()) {
				caller.getOutputStream().write(new byte[] { 1, 2 });
				called.getOutputStream().write(called.getInputStream().readNBytes(2));
			}

			assertThat(caller.getInputStream().readAllBytes()).containsExactly(1, 2);
			assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(DELAY.multipliedBy(2));
		}
	}

}
