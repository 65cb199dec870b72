package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The manual's commands for operators, with the sample as their {@code app.jar}. Their
 * hosts, such as {@code kv-1}, are loopback addresses here.
 */
@Tag("programs")
class OperatorIT {

	private static final int MOST_NODES = 4;

	private final Path directory = Terminal.emptyDirectory("operator");

	private final List<Terminal> terminals = new ArrayList<>();

	@AfterEach
	void close() {
		this.terminals.forEach(Terminal::close);
	}

	@Test
	void membersChangeAsThePageSays() throws IOException {
		List<Command> commands = Manual.typed(Reader.OPERATOR, "docs/advanced/members.md");
		String start = commands.get(0).text();
		for (int pid = 1; pid <= MOST_NODES; pid++) {
			host(pid).type(start.replace("server.pid=4", "server.pid=" + pid));
		}
		Terminal operator = host(0);
		for (Command command : commands.subList(1, commands.size())) {
			assertThat(operator.type(command.text())).as(command.text()).containsPattern("1, ?2, ?4[}\\]]");
		}
		for (Command command : Manual.typed(Reader.OPERATOR, "docs/operate/actuator.md")) {
			if (command.text().startsWith("curl ")) {
				assertThat(operator.type(command.text())).as(command.text()).contains("{");
			}
		}
		for (Command command : Manual.typed(Reader.OPERATOR, "docs/advanced/maintenance.md")) {
			if (command.text().startsWith("curl ")) {
				assertThat(operator.type(command.text())).as(command.text()).contains("\"configurationId\":3");
			}
		}
	}

	@Test
	void nodesStartFasterAsThePageSays() throws IOException {
		for (Command command : Manual.typed(Reader.OPERATOR, "docs/advanced/faster-start.md")) {
			try (Terminal terminal = host(1)) {
				terminal.type(command.text());
			}
		}
	}

	@Test
	void aLogMovesToAnotherStorageAsThePageSays() throws IOException {
		try (Terminal node = host(1)) {
			node.type("java -jar app.jar --omnipaxos.cluster.nodes=1 --spring.datasource.url=jdbc:h2:file:./data/kv");
			host(0).type("curl -f -X PUT -d 42 http://kv-1:8080/kv/answer");
		}
		assertThat(host(0).type(Manual.find(Reader.OPERATOR, "docs/advanced/maintenance.md", "omnipaxos move")))
			.contains("Log keyValue: copying 1 ");
	}

	/** Opens a terminal on a host. For zero, the host has no node. */
	private Terminal host(int pid) throws IOException {
		StringBuilder names = new StringBuilder();
		StringBuilder connections = new StringBuilder();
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
		Map<String, String> environment = new HashMap<>(Map.of("CURL_HOME", this.directory.toString(), "http_proxy", "",
				"SERVER_ADDRESS", "127.0.1." + pid, "SERVER_PORT", "8080", "NODE", Integer.toString(pid)));
		// A cache that only later versions of Java support is skipped.
		environment.put("JAVA_TOOL_OPTIONS",
				"-Xmx256m -XX:+IgnoreUnrecognizedVMOptions -Djdk.net.hosts.file=" + hosts.toAbsolutePath());
		Terminal terminal = new Terminal(this.directory, environment);
		this.terminals.add(terminal);
		return terminal;
	}

}
