package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Follows the tutorials on the log in an empty directory, with nothing but their pages.
 */
@Tag("long")
class LogTutorialsIT {

	/** The sentence before a block ends with the name of its file. */
	private static final Pattern FILE = Pattern
		.compile("(?ms)`([\\w/-]+\\.(?:java|xml|yml|toml|sql|properties|json))`:\n\n```\\w+\n(.*?)^```");

	private static final Pattern PROCESS = Pattern.compile("in process (\\d+)");

	/** The number depends on the pages that were followed before. */
	private static final Pattern CONFIGURATION = Pattern.compile("\\{\"configurationId\":\\d+");

	/** No proxy, and nodes that start quickly. */
	private static final Map<String, String> ENVIRONMENT = Map.of("http_proxy", "", "all_proxy", "", "ALL_PROXY", "",
			"JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");

	/** Saves a build of the project if the local repository already has its modules. */
	private static final boolean INSTALLED = Boolean.getBoolean("omnipaxos.installed");

	@BeforeAll
	static void installTheProject() {
		if (INSTALLED) {
			return;
		}
		try (Terminal terminal = FreshClone.terminal(FreshClone.DIRECTORY, Map.of())) {
			terminal.type(Manual.find(Reader.BUILDER, "docs/start/key-value.md", "mvn install"));
		}
	}

	@Test
	void theKeyValueStoreIsBuiltAndOperatedAsThePagesSay() throws IOException {
		assumeThat(List.of(8081, 8082, 8083, 8084)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		String page = "docs/start/key-value.md";
		Path directory = withFilesOf(page, "key-value");
		List<Command> commands = commandsAfterInstalling(page);
		List<String> onH2 = commands.stream()
			.map(Command::text)
			.filter((text) -> text.matches("java .*=h2.*"))
			.toList();
		try (Terminal terminal = terminal(directory)) {
			for (Command command : commands) {
				if (command.text().equals(onH2.get(0))) {
					terminal.stopAll();
				}
				type(terminal, command);
				if (command.text().contains("node-*.pid")) {
					terminal.stopAll();
					onH2.forEach(terminal::type);
				}
			}
			testOnThreeNodes(terminal, directory);
			compact(terminal, directory);
			assertThat(follow(terminal, "docs/log/lost-disk.md")).contains("\"code\":\"vote-lost\"");
			terminal.type("pid=$(cat node-1.pid); kill $pid; while kill -0 $pid; do sleep 0.1; done");
			assertThat(follow(terminal, "docs/log/members.md")).contains("\"nodes\":[1,2,4]");
		}
		assertThat(directory).isDirectoryRecursivelyContaining("glob:**/TEST-*StoreTests.xml");
		assertThat(outputs(directory)).noneMatch((output) -> output.contains(" ERROR "));
	}

	@Test
	void theStoreGetsSqlWatchesAndRetentionAndIsRestored() throws IOException {
		assumeThat(List.of(8081, 8082, 8083)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		Path directory = withFilesOf("docs/start/key-value.md", "service");
		// Each build would run it.
		Files.delete(directory.resolve("src/test/java/com/example/kv/StoreTests.java"));
		try (Terminal terminal = terminal(directory)) {
			addSql(terminal, directory);
			assertThat(extend(terminal, directory, "docs/log/watch.md")).contains("\"value\":45")
				.doesNotContain("\"value\":44");
			assertThat(extend(terminal, directory, "docs/log/retention.md"))
				.containsPattern("\\[\\{\"index\":[1-9]\\d*},")
				.contains("{\"page\":\"page-401\"}");
			terminal.stopAll();
			List<Command> commands = Manual.typed(Reader.KEEPER, "docs/log/restore-h2.md");
			for (Command command : commands) {
				if (command.text().startsWith("mv ")) {
					terminal.stopAll();
				}
				type(terminal, command);
				if (command.text().contains("omnipaxos restore")) {
					commands.stream()
						.map(Command::text)
						.filter((text) -> text.contains("server.pid"))
						.forEach(terminal::type);
				}
			}
			assertThat(terminal.type("curl http://127.0.0.1:8083/total")).contains("\"sum\":44");
			extend(terminal, directory, "docs/log/import.md");
			assertThat(terminal.type("curl http://127.0.0.1:8083/total")).contains("\"sum\":63");
		}
		assertThat(outputs(directory)).noneMatch((output) -> output.contains(" ERROR "));
	}

	private static void addSql(Terminal terminal, Path directory) throws IOException {
		String page = "docs/log/sql.md";
		Path store = directory.resolve("src/main/java/com/example/kv/Store.java");
		replace(directory.resolve("pom.xml"), "(?=</dependencies>)", find(page, "<dependency>.*</dependency>"));
		replace(store, "(?=import )", find(page, "import \\S+HttpStatus;.*?\n\n"));
		replace(store, "@PutMapping.*?\n\t}", find(page, "@PutMapping.*?\n}"));
		extend(terminal, directory, page);
		assertThat(terminal
			.type("curl -X PUT -H 'Content-Type: application/json' -d 1 http://127.0.0.1:8081/kv/" + "k".repeat(101)))
			.contains("\"status\":400");
	}

	private static String extend(Terminal terminal, Path directory, String page) throws IOException {
		terminal.stopAll();
		writeFilesOf(page, directory);
		return follow(terminal, page);
	}

	private static void testOnThreeNodes(Terminal terminal, Path directory) throws IOException {
		String page = "docs/log/testing.md";
		writeFilesOf(page, directory);
		replace(directory.resolve("pom.xml"), "(?=</dependencies>)", find(page, "<dependency>.*</dependency>"));
		follow(terminal, page);
		assertThat(directory).isDirectoryRecursivelyContaining("glob:**/TEST-*StoreClusterTests.xml");
		// The next build would run it again.
		Files.delete(directory.resolve("src/test/java/com/example/kv/StoreClusterTests.java"));
	}

	private static void compact(Terminal terminal, Path directory) throws IOException {
		String page = "docs/log/compaction.md";
		writeFilesOf(page, directory);
		replace(directory.resolve("src/main/java/com/example/kv/Store.java"), "private void apply.*?\n\t}",
				find(page, "private void apply.*?\n}"));
		terminal.stopAll();
		List<Command> commands = Manual.typed(Reader.KEEPER, page);
		for (Command command : commands) {
			type(terminal, command);
			if (command.text().endsWith("/actuator/omnipaxos")) {
				await().untilAsserted(
						() -> assertThat(terminal.type(command.text())).containsPattern("\"compactedIndex\":[1-9]"));
				terminal.stopAll();
				commands.stream().map(Command::text).filter((text) -> text.startsWith("java ")).forEach(terminal::type);
			}
		}
	}

	/** Types the commands of a page, and returns their output. */
	private static String follow(Terminal terminal, String page) {
		StringBuilder output = new StringBuilder();
		Manual.typed(Reader.KEEPER, page).forEach((command) -> output.append(type(terminal, command)));
		return output.toString();
	}

	@Test
	void nodesWithoutSpringRecoverAfterACrash() throws IOException {
		assumeThat(List.of(7001, 7002, 7003)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		String page = "docs/start/without-spring.md";
		Path directory = withFilesOf(page, "without-spring");
		List<Command> commands = commandsAfterInstalling(page);
		try (Terminal terminal = terminal(directory)) {
			commands.forEach((command) -> type(terminal, command));
			awaitInOutputs(directory, "Decided[index=0, value=KeyValue[key=answer, value=42]]", 1);
			awaitInOutputs(directory, "Decided[index=2,", 3);
			assertThat(PROCESS.matcher(String.join("\n", outputs(directory))).results()).isNotEmpty()
				.allSatisfy((process) -> terminal.type("kill -9 " + process.group(1)));
			terminal.stopAll();
			commands.stream().map(Command::text).filter((text) -> text.contains(" OneNode ")).forEach(terminal::type);
			awaitInOutputs(directory, "Decided[index=5,", 3);

			writeFilesOf("docs/start/own-network.md", directory);
			commandsAfterInstalling("docs/start/own-network.md").forEach((command) -> type(terminal, command));
			awaitInOutputs(directory, "n3 has decided answer=42", 1);
		}
	}

	private static List<Command> commandsAfterInstalling(String page) {
		return Manual.typed(Reader.BUILDER, page)
			.stream()
			.filter((command) -> !command.text().startsWith("mvn install"))
			.toList();
	}

	private static Terminal terminal(Path directory) {
		return INSTALLED ? new Terminal(directory, ENVIRONMENT) : FreshClone.terminal(directory, ENVIRONMENT);
	}

	private static String type(Terminal terminal, Command command) {
		if (command.text().startsWith("mvn ")) {
			// The application that a test starts would look like a server.
			return terminal.type(command.text() + " >build.log || { grep ERROR build.log; exit 1; }");
		}
		if (command.text().contains("/actuator/health")) {
			return await().until(() -> terminal.type(command.text()), (health) -> health.contains("\"status\":\"UP\""));
		}
		String output = terminal.type(command.text());
		assertThat(output).as(command.text()).contains(CONFIGURATION.matcher(command.output()).replaceFirst(""));
		return output;
	}

	private static Path withFilesOf(String page, String name) throws IOException {
		Path directory = Terminal.emptyDirectory(name);
		writeFilesOf(page, directory);
		return directory;
	}

	private static void writeFilesOf(String page, Path directory) throws IOException {
		for (MatchResult block : FILE.matcher(Files.readString(Manual.ROOT.resolve(page))).results().toList()) {
			Path file = directory.resolve(block.group(1));
			Files.createDirectories(file.getParent());
			Files.writeString(file, block.group(2));
		}
	}

	private static String find(String page, String regex) throws IOException {
		Matcher found = Pattern.compile(regex, Pattern.DOTALL).matcher(Files.readString(Manual.ROOT.resolve(page)));
		assertThat(found.find()).as("%s in %s", regex, page).isTrue();
		return found.group();
	}

	private static void replace(Path file, String regex, String text) throws IOException {
		Files.writeString(file, Files.readString(file).replaceFirst("(?s)" + regex, Matcher.quoteReplacement(text)));
	}

	private static void awaitInOutputs(Path directory, String text, int count) {
		await().untilAsserted(
				() -> assertThat(outputs(directory)).filteredOn((output) -> output.contains(text)).hasSize(count));
	}

	private static List<String> outputs(Path directory) {
		return Stream.of(directory.toFile().listFiles((parent, name) -> name.startsWith("terminal-")))
			.map(Assertions::contentOf)
			.toList();
	}

}
