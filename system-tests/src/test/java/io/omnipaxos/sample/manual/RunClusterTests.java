package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

@Tag("full")
class RunClusterTests {

	/** With {@code sh}, which is not bash on every system. */
	@Test
	void namesAnOldJdkInsteadOfCompilingWithIt(@TempDir Path directory) throws IOException {
		assumeThat(IntStream.rangeClosed(8081, 8083)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		Files.copy(Manual.ROOT.resolve("run-cluster"), directory.resolve("run-cluster"));
		Path javac = Files.createDirectories(directory.resolve("jdk/bin")).resolve("javac");
		Files.writeString(javac, "echo javac 11.0.30");
		assertThat(javac.toFile().setExecutable(true)).isTrue();
		try (Terminal terminal = new Terminal(directory, Map.of("JAVA_HOME", directory.resolve("jdk").toString()))) {
			assertThat(terminal.type("! sh run-cluster")).contains("needs a JDK 17 or later, and found: javac 11.0.30");
		}
	}

	/** Git for Windows would otherwise give the script line ends that bash can't read. */
	@Test
	void runsInACheckoutWithTheSettingsOfWindows(@TempDir Path directory) throws IOException {
		for (String file : List.of("run-cluster", ".gitattributes")) {
			Files.copy(Manual.ROOT.resolve(file), directory.resolve(file));
		}
		try (Terminal terminal = new Terminal(directory, Map.of())) {
			terminal.type("git init -q && git add . && rm run-cluster && git -c core.autocrlf=true checkout -q .");

			assertThat(terminal.type("bash run-cluster --help")).contains("--playground").doesNotContain("\r");
		}
	}

}
