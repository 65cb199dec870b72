package com.example.kv;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.annotation.PropertySource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class ClusterSettingsTests {

	@Test
	void propertiesOverrideTheDefaultsOfTheTest() {
		try (TestCluster cluster = TestCluster.start(1, List.of(KvApplication.class),
				List.of("omnipaxos.election-timeout=300ms"), false)) {
			assertThat(cluster.context(1).getEnvironment().getProperty("omnipaxos.election-timeout"))
				.isEqualTo("300ms");
		}
	}

	@Test
	void onlyTheFirstNodeKeepsTheManagementPort() {
		int port = FreePorts.take();
		try (TestCluster cluster = start(2, port)) {
			assertThat(managementPort(cluster, 1)).isEqualTo(port);
			assertThat(managementPort(cluster, 2)).isNotEqualTo(port);
		}
	}

	@Test
	void aRunningApplicationKeepsItsManagementPort() throws IOException {
		try (ServerSocket running = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
				TestCluster cluster = start(1, running.getLocalPort())) {
			assertThat(managementPort(cluster, 1)).isNotEqualTo(running.getLocalPort());
		}
	}

	@Test
	void theManagementPortMayComeFromAPropertySource(@TempDir Path directory) throws IOException {
		int port = FreePorts.take();
		Path file = Files.writeString(directory.resolve("ports.properties"), "ports.management=" + port);
		try (TestCluster cluster = TestCluster.start(1, List.of(KvApplication.class, Ports.class),
				List.of("ports.file=" + file.toUri(), "management.server.port=${ports.management}",
						"server.address=127.0.0.1", "management.server.address=127.0.0.1"),
				true)) {
			assertThat(managementPort(cluster, 1)).isEqualTo(port);
		}
	}

	private static TestCluster start(int nodes, int port) {
		return TestCluster.start(nodes, List.of(KvApplication.class), List.of("management.server.port=" + port,
				"server.address=127.0.0.1", "management.server.address=127.0.0.1"), true);
	}

	private static int managementPort(TestCluster cluster, long node) {
		return cluster.context(node).getEnvironment().getRequiredProperty("local.management.port", Integer.class);
	}

	@PropertySource("${ports.file}")
	static class Ports {

	}

}
