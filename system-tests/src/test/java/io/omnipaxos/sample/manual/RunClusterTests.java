package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

@Tag("long")
class RunClusterTests {

	@TempDir
	Path directory;

	@BeforeEach
	void install() throws IOException {
		Launcher.install(this.directory);
	}

	@Test
	void namesAnOldJdkThatCannotCompileIt() throws IOException {
		Path javac = Files.createDirectories(this.directory.resolve("jdk/bin")).resolve("javac");
		Files.writeString(javac, "[ $1 = -version ] && echo javac 21.0.9");
		assertThat(javac.toFile().setExecutable(true)).isTrue();
		try (Terminal terminal = new Terminal(this.directory, Map.of("JAVA_HOME", "jdk"))) {
			assertThat(terminal.type("! ./run-cluster")).contains("needs a JDK 25 or later, and found: javac 21.0.9");
		}
	}

	@Test
	void namesAnOldJdkThatCannotRunWhatAnotherHasCompiled() throws IOException {
		Path bin = Files.createDirectories(this.directory.resolve("jdk/bin"));
		Files.writeString(bin.resolve("javac"), "echo javac 21.0.9");
		Files.writeString(bin.resolve("java"), "echo 'openjdk version \"21.0.9\"' >&2");
		try (Terminal terminal = new Terminal(this.directory, Map.of())) {
			terminal.type("chmod +x jdk/bin/* && ./run-cluster --help");

			assertThat(terminal.type("! JAVA_HOME=jdk ./run-cluster"))
				.contains("needs a JDK 25 or later, and found: javac 21.0.9");
		}
	}

	/**
	 * As after {@code kill -9}, the process of node 9 still exists, without its command,
	 * and its port is open. That closes once the launcher has found it taken. The node
	 * then ends, because its jar is empty.
	 */
	@Test
	void restartsANodeThatIsStillEnding() throws IOException {
		assumeThat(GettingStartedIT.isFree(8089)).as("port of the node").isTrue();
		Files.createDirectories(this.directory.resolve("sample-kv-app/data"));
		try (Terminal terminal = new Terminal(this.directory, Map.of());
				ServerSocket port = new ServerSocket(8089, 1, InetAddress.getLoopbackAddress())) {
			new Thread(() -> closeAtFirstConnection(port)).start();

			// To the launcher, a shell with these words in its command is node 1.
			String output = terminal.type("""
					: --node=1 ; echo $$ >sample-kv-app/data/node-1.pid
					sleep 600 & echo $! >sample-kv-app/data/node-9.pid
					./run-cluster restart 9
					mkdir -p sample-kv-app/target/app && touch sample-kv-app/target/app/sample-kv-app.jar
					./run-cluster restart 9
					kill $!""");

			assertThat(output).doesNotContain("is taken")
				.containsSubsequence("no node could start again", "node 9 has ended");
		}
	}

	private static void closeAtFirstConnection(ServerSocket port) {
		try (port) {
			port.accept().close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Git for Windows would otherwise give the script line ends that sh can't read. */
	@Test
	void runsInACheckoutWithTheSettingsOfWindows() {
		try (Terminal terminal = new Terminal(this.directory, Map.of())) {
			terminal.type("git init -q && git add . && rm run-cluster && git -c core.autocrlf=true checkout -q .");

			assertThat(terminal.type("sh run-cluster --help")).contains("--playground").doesNotContain("\r");
		}
	}

}
