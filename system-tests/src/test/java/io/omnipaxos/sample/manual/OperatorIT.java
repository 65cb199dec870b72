package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The manual's commands for operators, with the sample as their {@code app.jar}. Their
 * hosts, such as {@code kv-1}, are loopback addresses here.
 */
@Tag("long")
class OperatorIT {

	private static final int MOST_NODES = 4;

	private static final String SECRET = "0123456789".repeat(4);

	/** Its endpoint is read-only, so it only accepts what its health advises. */
	private static final String IN_MEMORY = "java -jar app.jar --omnipaxos.storage.type=memory"
			+ " --omnipaxos.peer-address=http://kv-{pid}:8080 --omnipaxos.transport.secret=" + SECRET
			+ " --management.endpoint.omnipaxos.access=read-only";

	private final Path directory = Terminal.emptyDirectory("operator");

	private final List<Terminal> terminals = new ArrayList<>();

	@AfterEach
	void close() {
		this.terminals.forEach(Terminal::close);
	}

	@Test
	void membersChangeAsThePageSays() throws IOException {
		List<Command> commands = Stream.of("docs/log/members.md", "docs/inside/ending-a-configuration.md")
			.flatMap((page) -> Manual.typed(Reader.OPERATOR, page).stream())
			.toList();
		assertThat(commands).hasSize(4);
		String start = commands.get(0).text() + " --omnipaxos.transport.secret=" + SECRET;
		for (int pid = 1; pid <= MOST_NODES; pid++) {
			host(pid).type(start.replace("server.pid=4", "server.pid=" + pid));
		}
		Terminal operator = host(0);
		for (Command command : commands.subList(1, commands.size())) {
			String expected = command.text().contains("DELETE") ? "nothing to cancel" : "\"nodes\":[1,2,4]";
			await(command.text()).untilAsserted(() -> assertThat(operator.type(command.text())).contains(expected));
		}
		assertThat(operator.type(Manual.find(Reader.OPERATOR, "docs/operate/actuator.md", "curl ")))
			.contains("Node 2 leads no log");
	}

	@Test
	void aNodeStartsWithAnArchiveOfClassesAsThePageSays() throws IOException {
		for (Command command : Manual.typed(Reader.OPERATOR, "docs/deploy/faster-start.md")) {
			try (Terminal terminal = host(1)) {
				terminal.type(command.text());
			}
		}
		assertThat(this.directory.resolve("app.jsa")).isNotEmptyFile();
	}

	@Test
	void aLogMovesToAnotherStorageAsThePageSays() throws IOException {
		try (Terminal node = host(1)) {
			node.type("java -jar app.jar --omnipaxos.cluster.nodes=1 --spring.datasource.url=jdbc:h2:file:./data/kv");
			host(0).type("curl -f -X PUT -d 42 http://kv-1:8080/kv/answer");
		}
		assertThat(host(0).type(Manual.find(Reader.OPERATOR, "docs/log/storages.md", "omnipaxos move")))
			.contains("Log keyValue: copying 1 ");
	}

	@ParameterizedTest
	@ValueSource(strings = { "docs/log/lost-disk.md", "docs/operate/actuator.md" })
	void theLastNodeContinuesAloneAsThePageSays(String page) throws IOException {
		List<Terminal> nodes = List.of(host(1), host(2));
		nodes.forEach((node) -> node.type(IN_MEMORY + " --omnipaxos.cluster.nodes=1,2"));
		Terminal operator = host(0);
		operator.type(until("curl -f -X PUT -d 42 http://kv-1:8080/kv/answer"));
		nodes.get(1).close();
		operator.type(until("curl -s http://kv-1:8080/actuator/health | grep alone"));

		operator.type(Manual.find(Reader.RESCUER, page, "alone"));

		assertThat(operator.type(until("curl -f http://kv-1:8080/kv/answer"))).contains("\"value\":42");
	}

	@Test
	void anEmptyStartIsAcceptedAsThePageSays() throws IOException {
		Terminal node = host(1);
		Terminal operator = host(0);
		node.type(IN_MEMORY + " --omnipaxos.cluster.nodes=1");
		operator.type(until("curl -f -X PUT -d 10 http://kv-1:8080/stock/book"));
		operator.type("curl -f -d '{\"quantity\":2}' http://kv-1:8080/stock/book/sales");
		operator.type(until("curl -s http://kv-1:8080/stock/book/sales | grep -x 2"));
		node.close();
		node.type(IN_MEMORY + " --omnipaxos.cluster.nodes=1");
		operator.type(until("curl -s http://kv-1:8080/actuator/health | grep empty-start"));

		operator.type(Manual.find(Reader.RESCUER, "docs/state/projections.md", "acceptEmptyStart"));

		operator.type(until("curl -f -X PUT -d 10 http://kv-1:8080/stock/book"));
	}

	private static String until(String command) {
		return "until %s; do sleep 1; done".formatted(command);
	}

	/** Opens a terminal on a host. For zero, the host has no node. */
	private Terminal host(int pid) throws IOException {
		StringBuilder names = new StringBuilder();
		StringBuilder connections = new StringBuilder("connect-to = \"127.0.0.1:8080:127.0.1.1:8080\"\n");
		for (int other = 1; other <= MOST_NODES; other++) {
			names.append("127.0.1.%s kv-%s\n".formatted(other, other));
			connections.append("connect-to = \"kv-%s:8080:127.0.1.%s:8080\"\n".formatted(other, other));
		}
		Path hosts = Files.writeString(this.directory.resolve("hosts"), names);
		Files.writeString(this.directory.resolve(".curlrc"), connections);
		Path jar = this.directory.resolve("app.jar");
		if (!Files.exists(jar)) {
			Files.createLink(jar, Path.of(System.getProperty("sample.jar")));
		}
		Map<String, String> environment = new HashMap<>(
				Map.of("CURL_HOME", this.directory.toString(), "http_proxy", "", "SERVER_ADDRESS", "127.0.1." + pid,
						"SERVER_PORT", "8080", "NODE", Integer.toString(pid), "SECRET", SECRET));
		// A cache that only later versions of Java support is skipped.
		environment.put("JAVA_TOOL_OPTIONS",
				"-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+IgnoreUnrecognizedVMOptions"
						+ " -Djdk.net.hosts.file=" + hosts.toAbsolutePath());
		Terminal terminal = new Terminal(this.directory, environment);
		this.terminals.add(terminal);
		return terminal;
	}

}
