package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.omnipaxos.test.internal.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows {@code docs/start/tutorial.md}. Its containers are replaced by processes.
 *
 * @param directory copy of the starter application
 * @param terminal terminal in that directory
 */
record Tutorial(Path directory, Terminal terminal) {

	private static final String PAGE = "docs/start/tutorial.md";

	private static final Pattern SETTING = Pattern.compile("(OMNIPAXOS_\\w+): (\\w+)");

	void follow() throws IOException {
		for (Command command : Manual.typed(Reader.LEARNER, PAGE)) {
			switch (command.text()) {
				case "mvn -q test" -> {
					this.terminal.close();
					build(command);
					Files.writeString(this.directory.resolve("src/main/java/com/example/votes/Polls.java"),
							block("java"));
				}
				case "mvn -q package" -> {
					this.terminal.close();
					Path pom = this.directory.resolve("pom.xml");
					Files.writeString(pom,
							Files.readString(pom).replace("\n\t</dependencies>", block("xml") + "</dependencies>"));
					build(command);
				}
				default -> assertThat(this.terminal.type(command.text())).as(command.text()).contains(command.output());
			}
		}
		String url = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();
		int port = URI.create(url.substring("jdbc:".length())).getPort();
		String client = "PGHOST=127.0.0.1 PGPORT=%s ".formatted(port);
		this.terminal.type(client + "psql -U postgres -c 'CREATE USER shop' -c 'CREATE DATABASE shop OWNER shop'");
		downAndUp("jdbc:postgresql://127.0.0.1:%s/shop?user=shop".formatted(port));
		backUp(client);
	}

	/** The output goes to a file, or the nodes of the tests would look like a server. */
	private void build(Command command) {
		this.terminal.type(command.text() + " >build.log || { grep ERROR build.log; exit 1; }");
	}

	private void downAndUp(String url) throws IOException {
		// A container does not have the directory with the earlier votes.
		String instance = "cd target && %s java -jar votes-*-SNAPSHOT.jar '--spring.datasource.url=%s' --server.port="
			.formatted(settingsOfCompose(), url);
		List.of(8080, 8081, 8082).forEach((port) -> this.terminal.type(instance + port));
		this.terminal.type("curl -f -X POST http://127.0.0.1:8081/votes/coffee");
		this.terminal.type("curl -f -X PUT http://127.0.0.1:8082/polls/dinner");
		this.terminal.close();
		this.terminal.type(instance + 8080);
		assertThat(this.terminal.type("curl http://127.0.0.1:8080/polls/dinner")).contains("{coffee=1}");
	}

	/** Types what the tutorial runs in the container of the database. */
	private void backUp(String client) {
		String inContainer = "docker compose exec -T db ";
		assertThat(Manual.commands(PAGE)).filteredOn((command) -> command.text().startsWith(inContainer))
			.singleElement()
			.satisfies((command) -> this.terminal.type(command.text().replace(inContainer, client)));
		assertThat(this.terminal.type("pg_restore --list shop.dump")).contains("TABLE DATA public omnipaxos_shared_");
	}

	private static String settingsOfCompose() throws IOException {
		return SETTING.matcher(Files.readString(Manual.ROOT.resolve("deploy/compose.yaml")))
			.results()
			.map((setting) -> setting.group(1) + "=" + setting.group(2))
			.collect(Collectors.joining(" "));
	}

	private static String block(String language) throws IOException {
		Matcher block = Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
			.matcher(Files.readString(Manual.ROOT.resolve(PAGE)));
		assertThat(block.find()).isTrue();
		return block.group(1);
	}

}
