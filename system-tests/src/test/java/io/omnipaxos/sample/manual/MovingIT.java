package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The pages about backups and moving, with processes and PostgreSQL. Only the hosts and
 * absolute paths of their commands are replaced. The projection has a row in upper case
 * for each order that it got by starting over.
 */
@Tag("long")
class MovingIT {

	private static final String MOVING = "docs/advanced/moving.md";

	private static final String LOST = "docs/log/lost-disk.md";

	private static final String BACKUP = "docs/operate/backup.md";

	private static final String TOOL = "docs/operate/storage-tool.md";

	private static final String SECRET = "omnipaxos.transport.secret=only-for-this-test-and-long-enough";

	private static DatabaseServer server;

	private final List<Integer> ports = FreePorts.take(6);

	private final List<Shop> started = new ArrayList<>();

	private Path directory;

	private String url;

	private JdbcTemplate database;

	@BeforeAll
	static void startDatabase() {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		server = DatabaseServer.untilExit(DatabaseServer::postgreSql);
	}

	@BeforeEach
	void createDatabase(TestInfo test) throws IOException {
		this.directory = Terminal.emptyDirectory("moving-" + test.getTestMethod().orElseThrow().getName());
		Files.createLink(this.directory.resolve("app.jar"), Path.of(System.getProperty("sample.jar")));
		String name = "shop" + this.ports.get(0);
		new JdbcTemplate(new DriverManagerDataSource(server.url())).execute("create database " + name);
		this.url = server.url().replaceFirst("postgres[?].*", name);
		this.database = new JdbcTemplate(new DriverManagerDataSource(this.url, "postgres", ""));
		this.database.execute("create table placed (number serial, name text)");
	}

	@AfterEach
	void killAll() {
		this.started.forEach(Shop::kill);
	}

	@Test
	void fromOneMachineToTheDatabaseAndFromThereToDisks() throws IOException {
		firstOrder(start(0).up()).stop();

		type(MOVING, "log database:");
		assertThat(List.of(type(TOOL, "omnipaxos check"), type(TOOL, "PropertiesLauncher")))
			.allSatisfy((output) -> assertThat(output).contains("All logs of cluster shop"));
		assertThat(start(0).refusal()).contains("its logs were moved");
		Shop shared = inDatabase().up();
		continues(shared, "tea", "milk");
		shared.stop();

		type(MOVING, "move database:");
		assertThat(inDatabase().refusal()).contains("moved");
		Shop first = onDisk(0).up();
		List<Shop> others = List.of(onDisk(1), onDisk(2));
		others.forEach((shop) -> shop.up().votesAmong(3));
		first.kill();
		continues(others.get(0), "tea milk", "rice");
	}

	@Test
	void fromOneMachineToDisksAndFromThereToTheDatabase() throws IOException {
		firstOrder(start(0).up()).stop();

		type(MOVING, "log file:");
		Shop first = onDisk(0).up();
		List<Shop> others = List.of(onDisk(1), onDisk(2));
		others.forEach((shop) -> shop.up().votesAmong(3));
		continues(first, "tea", "milk");
		killAll();

		mount(3);
		assertThat(type(MOVING, "/mnt/")).contains("Log orders", "Nothing is lost");
		continues(inDatabase().up(), "tea milk", "rice");
	}

	@ParameterizedTest
	@CsvSource({ "2, shop-1, Nothing is lost", "1, --alone, may be lost" })
	void theRemainingDisksAreRecovered(int remaining, String command, String outcome) throws IOException {
		List<Shop> before = List.of(onDisk(0), onDisk(1), onDisk(2));
		before.forEach((shop) -> shop.up().votesAmong(3));
		firstOrder(before.get(0));
		killAll();

		mount(remaining);
		assertThat(type(LOST, command)).contains(outcome);

		Shop first = onDisk(0).up();
		List<Shop> others = List.of(onDisk(1), onDisk(2));
		others.forEach((shop) -> shop.up().votesAmong(3));
		first.kill();
		continues(others.get(0), "tea", "milk");
	}

	/** Puts some of three disks where the manual has them, and empties all. */
	private void mount(int disks) throws IOException {
		for (int i = 0; i < 3; i++) {
			Files.move(disk(i), this.directory.resolve(((i < disks) ? "mounted-" : "lost-") + i));
		}
	}

	@Test
	void fromMemoryToDisks() throws IOException {
		List<Shop> inMemory = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			inMemory.add(onNetwork(i, 3));
		}
		inMemory.forEach((shop) -> shop.up().votesAmong(3));
		firstOrder(inMemory.get(0));

		for (int i = 0; i < 3; i++) {
			onNetwork(3 + i, 6, files(3 + i)).up();
			inMemory.get(i).stop();
		}
		this.started.subList(3, 6).forEach((shop) -> shop.votesAmong(3));
		killAll();

		List<Shop> majority = List.of(onNetwork(3, 6, files(3)), onNetwork(5, 6, files(5)));
		majority.forEach(Shop::up);
		continues(majority.get(0), "tea", "milk");
	}

	@Test
	void fromFixedNodeIdsToDiscoveryAndBack() throws IOException {
		List<Shop> shops = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			shops.add(withNodeId(i, 1));
		}
		shops.forEach(Shop::up);
		firstOrder(shops.get(0));

		for (int i = 0; i < 3; i++) {
			shops.get(i).stop();
			shops.set(i, onDisk(i).up());
			shops.get(i).votesAmong(3);
		}
		continues(shops.get(1), "tea", "milk");

		for (int i = 0; i < 3; i++) {
			JsonNode node = shops.get(i).node();
			assertThat(node.get("pid").asInt()).isEqualTo(i + 1);
			shops.get(i).stop();
			shops.set(i, withNodeId(i, node.get("configurationId").asInt()).up());
			shops.get(i).votesAmong(3);
		}
		continues(shops.get(2), "tea milk", "rice");
	}

	@Test
	void backupsGoFromMemoryToTheDatabaseToADiskAndToOneMachine() throws IOException {
		Shop shop = firstOrder(onNetwork(0, 1, "omnipaxos.cluster.founders=1").up());
		long token = backUpAndLoseAnOrder(shop);
		assertThat(type(BACKUP, "check")).contains("complete backup of cluster shop", "Log orders");

		type(MOVING, "restore");
		shop = inDatabase().up();
		startsOver(shop, token, "TEA", "milk");
		token = backUpAndLoseAnOrder(shop);

		type(BACKUP, "restore");
		shop = onDisk(0).up();
		startsOver(shop, token, "TEA MILK", "rice");
		token = backUpAndLoseAnOrder(shop);

		type("java -jar app.jar omnipaxos restore shop.backup file:data/omnipaxos/shop/log");
		shop = start(0).up();
		startsOver(shop, token, "TEA MILK RICE", "salt");
		assertThat(start(1).up().orders()).isEqualTo("tea milk rice salt");
		token = backUpAndLoseAnOrder(shop);

		FileSystemUtils.deleteRecursively(disk(0));
		type(BACKUP, "restore");
		shop = withNodeId(0, 1).up();
		startsOver(shop, token, "TEA MILK RICE SALT", "oil");
	}

	@Test
	void aBackupIsRestoredIntoMemoryOnlyOnce() throws IOException {
		long token = backUpAndLoseAnOrder(firstOrder(onNetwork(0, 1, "omnipaxos.cluster.founders=1").up()));

		type("java -jar app.jar omnipaxos restore shop.backup file:/var/lib/shop --memory");
		Shop first = onNetwork(0, 4, files(0)).up();
		List<Shop> others = List.of(onNetwork(1, 4), onNetwork(2, 4));
		others.forEach((shop) -> shop.up().votesAmong(3));
		first.stop();
		others.forEach((shop) -> shop.votesAmong(2));
		startsOver(others.get(0), token, "TEA", "milk");
		killAll();

		assertThat(onNetwork(0, 4, files(0)).down().get("nodes").size()).isGreaterThan(1);
	}

	/** Returns the last token of the lost history. */
	private long backUpAndLoseAnOrder(Shop shop) {
		type(BACKUP, "curl");
		shop.order("lost");
		await().atMost(Shop.PATIENCE).untilAsserted(() -> assertThat(rows()).endsWith("lost"));
		long token = shop.token();
		this.started.forEach(Shop::stop);
		return token;
	}

	private void startsOver(Shop shop, long lastToken, String rows, String next) {
		awaitRows(rows);
		assertThat(shop.orders()).isEqualToIgnoringCase(rows);
		assertThat(shop.token()).isGreaterThan(lastToken);
		shop.order(next);
		awaitRows(rows + " " + next);
	}

	private Shop firstOrder(Shop shop) {
		await().atMost(Shop.PATIENCE)
			.ignoreExceptions()
			.until(() -> this.database.queryForList("select * from omnipaxos_projection where next_index >= 0")
				.size() == 1);
		shop.order("tea");
		awaitRows("tea");
		assertThat(shop.token()).isPositive();
		return shop;
	}

	private void continues(Shop shop, String orders, String next) {
		assertThat(shop.orders()).isEqualTo(orders);
		shop.order(next);
		awaitRows(orders + " " + next);
		assertThat(shop.token()).isPositive();
	}

	private void awaitRows(String rows) {
		await().atMost(Shop.PATIENCE).untilAsserted(() -> assertThat(rows()).isEqualTo(rows));
	}

	private String rows() {
		return String.join(" ", this.database.queryForList("select name from placed order by number", String.class));
	}

	private String type(String page, String part) {
		return type(Manual.find(Reader.MOVER, page, part));
	}

	private String type(String command) {
		try (Terminal terminal = new Terminal(this.directory,
				Map.of("FROM_USER", "postgres", "TO_USER", "postgres", "http_proxy", ""))) {
			return terminal.type(command.replace("jdbc:postgresql://db/shop", this.url)
				.replaceAll("shop-(\\$\\(date [^)]*\\)|[0-9-]+)\\.backup", "shop.backup")
				.replace("/mnt/shop-", this.directory.resolve("mounted-").toString())
				.replace("/var/lib/shop", disk(0).toString())
				.replace("shop:8080", address(0)));
		}
	}

	private Path disk(int instance) {
		return this.directory.resolve("disk-" + instance);
	}

	private String address(int instance) {
		return "127.0.0.1:" + this.ports.get(instance);
	}

	private Shop inDatabase() throws IOException {
		return start(0, "omnipaxos.cluster.discovery=database");
	}

	private Shop onDisk(int instance) throws IOException {
		return onNetwork(instance, 3, files(instance));
	}

	private String[] files(int instance) {
		return new String[] { "omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + disk(instance) };
	}

	private Shop onNetwork(int instance, int addresses, String... settings) throws IOException {
		String all = IntStream.range(0, addresses).mapToObj(this::address).collect(Collectors.joining(","));
		List<String> own = new ArrayList<>(List.of(settings));
		if (own.stream().noneMatch((setting) -> setting.startsWith("omnipaxos.storage.type="))) {
			own.add("omnipaxos.storage.type=memory");
		}
		own.addAll(List.of("omnipaxos.cluster.discovery=" + all, SECRET));
		return start(instance, own.toArray(String[]::new));
	}

	private Shop withNodeId(int instance, int configurationId) throws IOException {
		return start(instance, "omnipaxos.cluster.name=shop", "omnipaxos.server.pid=" + (instance + 1),
				"omnipaxos.cluster.nodes=1,2,3", "omnipaxos.cluster.configuration-id=" + configurationId, SECRET,
				"omnipaxos.peers.1=http://" + address(0), "omnipaxos.peers.2=http://" + address(1),
				"omnipaxos.peers.3=http://" + address(2), "omnipaxos.storage.type=file",
				"omnipaxos.storage.file.path=" + disk(instance));
	}

	private Shop start(int instance, String... settings) throws IOException {
		List<String> all = new ArrayList<>(List.of(settings));
		all.addAll(List.of("spring.datasource.url=" + this.url, "spring.datasource.username=postgres"));
		Shop shop = new Shop(this.directory, this.ports.get(instance), all);
		this.started.add(shop);
		return shop;
	}

}
