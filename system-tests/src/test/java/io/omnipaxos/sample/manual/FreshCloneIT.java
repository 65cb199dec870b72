package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commands of the manual that are typed in the project itself, in a {@link FreshClone}.
 */
@Tag("long")
class FreshCloneIT {

	static Stream<String> commands() {
		return Manual.pages()
			.stream()
			.flatMap((page) -> Manual.typed(Reader.DEVELOPER, page).stream().map(Command::text))
			.distinct();
	}

	/** Each one runs alone, because most use the same ports. */
	@ParameterizedTest
	@MethodSource("commands")
	void works(String command) throws IOException {
		try (Terminal terminal = FreshClone.terminal(FreshClone.DIRECTORY, Map.of())) {
			String printed = terminal.type(command);
			if (command.startsWith("mvn install")) {
				assertThat(printed).contains("omnipaxos-node-0.1.0-SNAPSHOT-sources.jar to ");
			}
			if (command.contains("-DskipTests") || command.contains("-Dmaven.test.skip")) {
				assertThat(printed).doesNotContain("Tests run:");
			}
			if (command.endsWith("--playground")) {
				assertThat(terminal.type("""
						until curl -s http://127.0.0.1:8080/state | grep -v '"answered":0,'; do sleep 1; done
						""")).doesNotContain("dead");
			}
		}
	}

}
