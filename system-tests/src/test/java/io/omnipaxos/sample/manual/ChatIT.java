package io.omnipaxos.sample.manual;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * The example {@code chat} is built with Maven, and two users chat in real browsers while
 * an instance is killed, in each cluster mode.
 */
@Tag("long")
class ChatIT {

	private static final String DISCOVERY = "--omnipaxos.cluster.discovery="
			+ "127.0.0.1:${port1},127.0.0.1:${port2},127.0.0.1:${port3}";

	private static final String SECRET = "--omnipaxos.transport.secret=" + UUID.randomUUID();

	private static final String DISK = "--omnipaxos.storage.file.path=data/${number}";

	private static final String CHANGED = "bob has changed the topic";

	private static Path example;

	private final ChatBrowser ann = browser();

	private final ChatBrowser bob = browser();

	@BeforeAll
	static void buildTheExample() throws IOException {
		Stream.of("nginx", "chromium", "chromedriver").forEach(ChatIT::program);
		try (Terminal terminal = FreshClone.terminal(Terminal.emptyDirectory("compiled"), Map.of())) {
			// The classes of this build are used, instead of compiling them again.
			terminal.type(("(cd '%s' && tar -c pom.xml */pom.xml modules/*/pom.xml omnipaxos-*/target/classes"
					+ " modules/*/target/classes) | tar -x")
				.formatted(Manual.ROOT));
			terminal
				.type("mvn -B -q install -Dmaven.test.skip -Dmaven.main.skip -Dmaven.source.skip -am -pl :omnipaxos-bom"
						+ Stream.of("cache", "messaging", "bucket4j", "session")
							.map(",:omnipaxos-spring-boot-starter-"::concat)
							.collect(Collectors.joining()));
		}
		example = build("chat", "");
	}

	@AfterEach
	void closeTheBrowsers() {
		this.ann.close();
		this.bob.close();
	}

	/** Ann connects to the first instance, which writes the log. */
	@Test
	void threeInstancesInADirectorySurviveTheCrashOfOneAndOfAll() throws IOException {
		try (ChatInstances instances = new ChatInstances(copy("directory"))) {
			instances.start(1);
			chatDuringACrash(instances, 2, 3);
			crashAll(instances);
			restart(instances, 1);
		}
	}

	@Test
	void twoInstancesOnADatabaseSurviveTheCrashOfOneAndOfAll(@TempDir Path data) throws IOException {
		assumeThat(DatabaseServer.hasPostgreSql()).as("PostgreSQL is not installed").isTrue();
		try (DatabaseServer database = DatabaseServer.postgreSql(data.resolve("postgresql"), FreePorts.take());
				ChatInstances instances = new ChatInstances(build("chat-on-database", "-Ppostgresql"),
						"--spring.datasource.url=" + database.url(), "--omnipaxos.cluster.discovery=database",
						"--omnipaxos.storage.jdbc.initialize-schema=always")) {
			instances.start(1);
			chatDuringACrash(instances, 2);
			crashAll(instances);
			restart(instances, 1);
		}
	}

	@Test
	void threeInstancesOnDisksSurviveTheCrashOfOneAndOfAll() throws IOException {
		try (ChatInstances instances = new ChatInstances(copy("disks"), DISCOVERY, SECRET, DISK,
				"--omnipaxos.storage.type=file", "--omnipaxos.cluster.founders=3")) {
			instances.start(1, 2, 3);
			chatDuringACrash(instances);
			crashAll(instances);
			restart(instances, 1, 2, 3);
		}
	}

	@Test
	void threeInstancesInMemorySurviveTheCrashOfOne() throws IOException {
		try (ChatInstances instances = new ChatInstances(copy("memory"), DISCOVERY, SECRET,
				"--omnipaxos.storage.type=memory")) {
			instances.start(1, 2, 3);
			chatDuringACrash(instances);
		}
	}

	@Test
	void threeInstancesWithNodeIdsSurviveTheCrashOfOneAndAnswer503AfterThatOfTwo() throws IOException {
		try (ChatInstances instances = new ChatInstances(copy("static"), SECRET, DISK, "--omnipaxos.storage.type=file",
				"--omnipaxos.server.pid=${number}", "--omnipaxos.cluster.nodes=1,2,3",
				"--omnipaxos.peers.1=http://127.0.0.1:${port1}", "--omnipaxos.peers.2=http://127.0.0.1:${port2}",
				"--omnipaxos.peers.3=http://127.0.0.1:${port3}")) {
			instances.start(1, 2, 3);
			chatDuringACrash(instances);
			int second = instances.running()[0];
			instances.kill(second);
			assertThat(this.bob.rooms()).containsOnly("503");
			restart(instances, second);
		}
	}

	/**
	 * Kills the instance that has the WebSocket of Ann.
	 * @param later instances that start after her login
	 */
	private void chatDuringACrash(ChatInstances instances, int... later) throws IOException {
		this.ann.logIn(instances.url(), "ann");
		instances.start(later);
		awaitRooms(this.ann, "Welcome");
		this.bob.logIn(instances.url(), "bob");
		assertThat(this.ann.rooms().stream().map((room) -> room.replaceAll(".*instance", "")).distinct())
			.hasSize(instances.running().length);
		assertThat(this.bob.submit("change", "<b>Tea</b>")).isEmpty();
		assertThat(this.ann.rooms()).allMatch((room) -> room.contains("Tea"));
		this.ann.sees("topic", "<b>Tea</b>");
		this.bob.sees("messages", CHANGED);

		int port = this.ann.connectedPort();
		instances.kill(instances.numberOf(port));
		awaitRooms(this.ann, "\"ann\"");
		await().atMost(ChatInstances.PATIENCE)
			.until(() -> this.ann.connectedPort() != port && this.bob.connectedPort() != port);
		assertThat(this.bob.submit("change", "Coffee")).isEmpty();
		assertThat(this.ann.rooms()).allMatch((room) -> room.contains("Coffee"));
		writeUntilTheLimit(this.ann, CHANGED + "\n" + CHANGED + "\n", "ann", 5);
		this.ann.saveScreenshot(example.resolve("ann.png"));
		this.ann.logOut();
		assertThat(this.ann.rooms()).containsOnly("logged out");
	}

	private void crashAll(ChatInstances instances) {
		IntStream.of(instances.running()).forEach(instances::kill);
	}

	/** Bob is still logged in, and has used two of his five messages. */
	private void restart(ChatInstances instances, int... numbers) throws IOException {
		instances.start(numbers);
		awaitRooms(this.bob, "Coffee");
		this.bob.reload();
		this.bob.sees("user", "bob");
		writeUntilTheLimit(this.bob, "", "bob", 3);
	}

	/** Instances answer 503 until they have joined, and during an election. */
	private static void awaitRooms(ChatBrowser browser, String text) {
		await().atMost(ChatInstances.PATIENCE)
			.untilAsserted(() -> assertThat(browser.rooms()).allMatch((room) -> room.contains(text)));
	}

	/** The lines go to one instance after the other, and Bob is connected to one. */
	private void writeUntilTheLimit(ChatBrowser writer, String before, String name, int lines) {
		String seen = before;
		for (int number = 1; number <= lines; number++) {
			assertThat(writer.submit("send", "line " + number)).isEmpty();
			seen += name + ": line " + number + "\n";
			this.bob.sees("messages", seen.strip());
			writer.sees("messages", seen.strip());
		}
		assertThat(writer.submit("send", "too many")).isEqualTo("You write too fast");
	}

	private static Path copy(String mode) throws IOException {
		Path directory = Terminal.emptyDirectory("chat-" + mode);
		Files.createDirectory(directory.resolve("target"));
		for (String file : List.of("nginx.conf", "target/chat.jar")) {
			Files.copy(example.resolve(file), directory.resolve(file));
		}
		return directory;
	}

	private static Path build(String name, String options) throws IOException {
		Path directory = Terminal.emptyDirectory(name);
		for (String file : List.of("pom.xml", "nginx.conf", "src")) {
			FileSystemUtils.copyRecursively(Manual.ROOT.resolve("examples/chat").resolve(file),
					directory.resolve(file));
		}
		try (Terminal terminal = FreshClone.terminal(directory, Map.of())) {
			terminal.type("mvn -B -q package " + options);
		}
		return directory;
	}

	private static ChatBrowser browser() {
		return new ChatBrowser(program("chromium"), program("chromedriver"));
	}

	private static Path program(String name) {
		Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.map((folder) -> Path.of(folder, name))
			.filter(Files::isExecutable)
			.findFirst();
		assumeThat(found).as("%s is not installed", name).isPresent();
		return found.orElseThrow();
	}

}
