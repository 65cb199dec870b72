package io.omnipaxos.sample.manual;

import java.io.IOException;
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
			if (command.text().equals("mvn -q test")) {
				this.terminal.close();
				// Otherwise, the nodes of the test would look like a server.
				this.terminal.type(command.text() + " >build.log");
				Files.writeString(this.directory.resolve("src/main/java/com/example/votes/Polls.java"), block("java"));
			}
			else {
				assertThat(this.terminal.type(command.text())).as(command.text()).contains(command.output());
			}
		}
		this.terminal.close();
		Path pom = this.directory.resolve("pom.xml");
		Files.writeString(pom, Files.readString(pom).replace("\n\t</dependencies>", block("xml") + "</dependencies>"));
		this.terminal.type("mvn -q package -DskipTests");
		downAndUp();
	}

	private void downAndUp() throws IOException {
		// A container does not have the directory with the earlier votes.
		String instance = "cd target && %s java -jar votes-*-SNAPSHOT.jar '--spring.datasource.url=%s' --server.port="
			.formatted(settingsOfCompose(), DatabaseServer.untilExit(DatabaseServer::postgreSql).url());
		List.of(8080, 8081, 8082).forEach((port) -> this.terminal.type(instance + port));
		this.terminal.type("curl -f -X POST http://127.0.0.1:8081/votes/coffee");
		this.terminal.type("curl -f -X PUT http://127.0.0.1:8082/polls/dinner");
		this.terminal.close();

		this.terminal.type(instance + 8080);

		assertThat(this.terminal.type("curl http://127.0.0.1:8080/polls/dinner")).contains("{coffee=1}");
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
