package io.omnipaxos.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Ports for tests are free, and not shared with other processes. */
class FreePortsTests {

	@Test
	void aPortComesAgainOnlyAfterAllOthers() {
		assertThat(FreePorts.take(150)).doesNotHaveDuplicates().allMatch((port) -> port < 32_768);
	}

	@Test
	void aPortThatAServerHasIsPassedOver() throws IOException {
		try (ServerSocket server = new ServerSocket(FreePorts.take(), 1, InetAddress.getLoopbackAddress())) {
			List<Integer> ports = new ArrayList<>(FreePorts.take(150));
			ports.addAll(FreePorts.take(150));
			assertThat(ports).doesNotContain(server.getLocalPort());
		}
	}

	@Test
	void moreThanThereAreAreRefused() {
		assertThatThrownBy(() -> FreePorts.take(200)).isInstanceOf(IllegalArgumentException.class)
			.hasMessageContaining("199");
	}

}
