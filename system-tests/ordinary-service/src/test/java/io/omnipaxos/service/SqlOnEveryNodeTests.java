package io.omnipaxos.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import com.example.settings.SettingsService;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseRelay;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Three processes with JPA, Flyway and their own files of H2 answer like one database.
 */
@Tag("long")
class SqlOnEveryNodeTests {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final List<Integer> ports = FreePorts.take(3);

	private final Map<Integer, Instance> nodes = new ConcurrentHashMap<>();

	/** By the node that connects, and its peer. */
	private final Map<List<Integer>, DatabaseRelay> links = new HashMap<>();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	@AfterEach
	void stop() throws IOException {
		this.nodes.values().forEach(Instance::close);
		for (DatabaseRelay link : this.links.values()) {
			link.close();
		}
	}

	@Test
	void readsAreLinearizableThroughKillsAPartialPartitionALostDiskAndARestore() throws IOException {
		start(1, 2, 3);
		assertThat(node(1).post("/settings/first/kept", PATIENCE).join()).isTrue();
		SettingsClients clients = new SettingsClients(this::node);
		try (clients) {
			clients.awaitAnswersOf(1, 2, 3);
			killTheLeaderAndThenAll(clients);
			cutOneLinkOfTheLeader(clients);
			loseADisk(clients);
		}
		await().atMost(PATIENCE).until(() -> clients.write(1));
		restore();
		for (int pid : this.nodes.keySet()) {
			await().atMost(PATIENCE).until(() -> clients.read(pid, "/settings/colour"));
			assertThat(node(pid).get("/local/first")).isEqualTo("kept");
		}
		assertThat(clients.isLinearizable()).isTrue();

		cut(3, 1);
		cut(3, 2);
		await().atMost(PATIENCE).until(() -> clients.write(1));
		assertThat(clients.read(3, "/settings/colour")).isFalse();
		assertThat(clients.read(3, "/local/colour")).isTrue();
		assertThat(clients.isLinearizable()).as("with a read that has not caught up").isFalse();
	}

	private void killTheLeaderAndThenAll(SettingsClients clients) throws IOException {
		int leader = leader();
		node(leader).close();
		clients.awaitAnswersOf(leader % 3 + 1);
		this.nodes.values().forEach(Instance::close);
		start(1, 2, 3);
		clients.awaitAnswersOf(1, 2, 3);
	}

	private void cutOneLinkOfTheLeader(SettingsClients clients) {
		int leader = leader();
		cut(leader, leader % 3 + 1);
		clients.awaitAnswersOf(1, 2, 3);
		this.links.values().forEach(DatabaseRelay::resume);
	}

	private void loseADisk(SettingsClients clients) throws IOException {
		node(3).close();
		FileSystemUtils.deleteRecursively(this.directory.resolve("data/3"));
		start(3);
		add(3);
		clients.awaitAnswersOf(3);
	}

	private void restore() throws IOException {
		node(1).signal("TERM");
		await().atMost(PATIENCE).until(() -> node(1).output().contains("Shutdown completed"));
		this.nodes.values().forEach(Instance::close);
		tool("omnipaxos", "backup", url(1), "settings.backup");
		FileSystemUtils.deleteRecursively(this.directory.resolve("data"));
		tool("omnipaxos", "restore", "settings.backup", url(1));
		start(1, 2, 3);
		add(2);
		add(3);
	}

	private void tool(String... arguments) throws IOException {
		try (Instance tool = new Instance(SettingsService.class, 0, output("tool"), List.of(arguments))) {
			tool.awaitSuccess();
		}
	}

	private void add(int pid) {
		await().atMost(PATIENCE).until(() -> node(1).post("/members/" + pid, PATIENCE).join());
	}

	private int leader() {
		return Integer.parseInt(await().atMost(PATIENCE)
			.until(() -> node(1).tryGet("/leader", PATIENCE), Optional::isPresent)
			.orElseThrow());
	}

	private void cut(int one, int other) {
		this.links.get(List.of(one, other)).cut();
		this.links.get(List.of(other, one)).cut();
	}

	private void start(int... pids) throws IOException {
		for (int pid : pids) {
			List<String> settings = new ArrayList<>(List.of("--omnipaxos.server.pid=" + pid,
					"--omnipaxos.cluster.nodes=1,2,3", "--omnipaxos.storage.type=jdbc",
					"--omnipaxos.storage.jdbc.journal=true", "--spring.datasource.url=" + url(pid),
					"--spring.flyway.locations=classpath:db/settings", "--spring.jpa.open-in-view=false"));
			for (int peer = 1; peer <= 3; peer++) {
				settings.add("--omnipaxos.peers.%s=%s".formatted(peer, address(pid, peer)));
			}
			this.nodes.put(pid,
					new Instance(SettingsService.class, this.ports.get(pid - 1), output("node-" + pid), settings));
		}
		this.nodes.values().forEach(Instance::awaitStart);
	}

	private String address(int from, int to) throws IOException {
		if (!this.links.containsKey(List.of(from, to))) {
			this.links.put(List.of(from, to), new DatabaseRelay("http://127.0.0.1:" + this.ports.get(to - 1)));
		}
		return this.links.get(List.of(from, to)).url();
	}

	private Path output(String name) throws IOException {
		return Files.createTempFile(this.directory, name + "-", ".log");
	}

	private static String url(int pid) {
		return "jdbc:h2:file:./data/%s/node".formatted(pid);
	}

	private Instance node(int pid) {
		return this.nodes.get(pid);
	}

}
