package io.omnipaxos.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.example.bookshop.Releases;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The shop of the manual keeps equal tables on three processes, with no false alarm. */
@Tag("long")
class BookshopUnderFaultsTests {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final List<Integer> ALL = List.of(1, 2, 3);

	private static final String FIRST_SCHEMA = "--spring.flyway.locations=classpath:db/bookshop";

	private static final String SECOND_SCHEMA = FIRST_SCHEMA + ",classpath:db/bookshop-2";

	private static final String SECOND_VERSION = "--spring.profiles.active=second";

	private final List<Integer> ports = FreePorts.take(3);

	private final Map<Integer, Instance> nodes = new ConcurrentHashMap<>();

	private final List<Instance> started = new ArrayList<>();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	@AfterEach
	void stop() {
		this.started.forEach(Instance::close);
	}

	@Test
	void tablesStayEqualThroughKillsAMigrationItsRollbackAndALostDisk() throws IOException {
		for (int pid : ALL) {
			start(pid, FIRST_SCHEMA);
		}
		ALL.forEach(this::awaitReady);
		BookshopClients clients = new BookshopClients(this::node);
		try (clients) {
			ALL.forEach(clients::awaitAnswersOf);
			killTheLeader(clients);
			killInARebuild(clients);
			deploy(clients, SECOND_SCHEMA, SECOND_VERSION);
			assertThat(ALL).map((pid) -> node(pid).get("/plans")).containsOnly("[trial]");
			deploy(clients, FIRST_SCHEMA);
			assertThat(ALL).map((pid) -> node(pid).get("/plans")).containsOnly("[null]");
			loseADisk(clients);
		}
		awaitEqualTables();
		assertThat(ALL).map((pid) -> node(pid).get("/health")).containsOnly("UP");
		ALL.forEach((pid) -> node(pid).stop());

		assertTheFilesMatch(clients);
		assertThat(clients.health()).isSubsetOf("UP", "TABLES_LOADING");
		assertThat(this.started.stream().flatMap((process) -> process.output().lines()))
			.filteredOn((line) -> line.matches(".*(differs on|will differ|could not be compared).*"))
			.isEmpty();
	}

	private void killTheLeader(BookshopClients clients) throws IOException {
		int leader = Integer
			.parseInt(await().until(() -> node(1).tryGet("/leader", PATIENCE), Optional::isPresent).orElseThrow());
		node(leader).close();
		start(leader, FIRST_SCHEMA);
		clients.awaitAnswersOf(leader);
		awaitEqualTables();
	}

	private void killInARebuild(BookshopClients clients) throws IOException {
		node(1).stop();
		start(1, SECOND_SCHEMA, SECOND_VERSION, "--hang-at=" + clients.answers().size() / 2);
		node(1).awaitStart();
		await().atMost(PATIENCE).until(() -> node(1).output().contains("The projection hangs"));
		assertThat(node(1).get("/health")).isEqualTo("TABLES_LOADING");
		node(1).close();
	}

	private void deploy(BookshopClients clients, String... release) throws IOException {
		for (int pid : ALL) {
			node(pid).stop();
			start(pid, release);
			awaitReady(pid);
			clients.awaitAnswersOf(pid);
		}
		awaitEqualTables();
	}

	private void loseADisk(BookshopClients clients) throws IOException {
		node(3).close();
		FileSystemUtils.deleteRecursively(this.directory.resolve("data/3"));
		start(3, FIRST_SCHEMA);
		awaitReady(3);
		await().atMost(PATIENCE).until(() -> node(1).post("/members/3", PATIENCE).join());
		clients.awaitAnswersOf(3);
		// The rollback has left the new column on the other nodes, and only equal schemas
		// are compared.
		node(3).close();
		start(3, SECOND_SCHEMA);
		clients.awaitAnswersOf(3);
	}

	private void awaitEqualTables() {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(node(1).tryGet("/comparison", PATIENCE))
				.contains("The tables are equal on nodes 1, 2, 3"));
	}

	private void assertTheFilesMatch(BookshopClients clients) {
		for (String table : List.of("customer", "item", "outcome")) {
			List<Map<String, Object>> first = rows(1, table);
			assertThat(first).as(table).isNotEmpty().isEqualTo(rows(2, table)).isEqualTo(rows(3, table));
		}
		Map<Object, Object> outcomes = rows(1, "outcome").stream()
			.collect(Collectors.toMap((row) -> row.get("id"), (row) -> row.get("accepted")));
		assertThat(outcomes).isEqualTo(clients.answers()).containsValues(true, false);
		assertThat(rows(1, "item")).extracting("stock").containsExactly(clients.stock());
	}

	private List<Map<String, Object>> rows(int pid, String table) {
		return new JdbcTemplate(new DriverManagerDataSource(url(pid), "shop", ""))
			.queryForList("SELECT * FROM %s ORDER BY 1".formatted(table));
	}

	private void start(int pid, String... release) throws IOException {
		List<String> settings = new ArrayList<>(
				List.of("--omnipaxos.server.pid=" + pid, "--omnipaxos.cluster.nodes=1,2,3",
						"--omnipaxos.storage.type=jdbc", "--omnipaxos.storage.jdbc.journal=true",
						"--omnipaxos.projections.compare-interval=1s", "--spring.datasource.url=" + url(pid),
						"--spring.datasource.username=shop", "--spring.jpa.open-in-view=false"));
		ALL.forEach((peer) -> settings
			.add("--omnipaxos.peers.%s=http://127.0.0.1:%s".formatted(peer, this.ports.get(peer - 1))));
		settings.addAll(List.of(release));
		Path output = this.directory.resolve("%s-node-%s.log".formatted(this.started.size(), pid));
		this.nodes.put(pid, new Instance(Releases.class, this.ports.get(pid - 1), output, settings));
		this.started.add(node(pid));
	}

	private void awaitReady(int pid) {
		node(pid).awaitStart();
		await().atMost(PATIENCE).until(() -> node(pid).get("/health"), "UP"::equals);
	}

	private String url(int pid) {
		return "jdbc:h2:file:%s/data/%s/node".formatted(this.directory, pid);
	}

	private Instance node(int pid) {
		return this.nodes.get(pid);
	}

}
