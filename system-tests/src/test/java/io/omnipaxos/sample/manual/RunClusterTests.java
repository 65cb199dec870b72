package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

@Tag("long")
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

	/**
	 * As after {@code kill -9}, the process of node 9 still exists, without its command,
	 * and its port is open. That closes once the script has found it taken.
	 */
	@Test
	void restartsANodeThatIsStillEnding(@TempDir Path directory) throws IOException {
		assumeThat(GettingStartedIT.isFree(8089)).as("port of the node").isTrue();
		assumeThat(Stream.of("/bin/ps", "/usr/bin/ps").map(Path::of)).as("ps").anyMatch(Files::exists);
		try (Terminal terminal = withJava(directory, "echo started");
				ServerSocket port = new ServerSocket(8089, 1, InetAddress.getLoopbackAddress())) {
			new Thread(() -> closeAtFirstConnection(port)).start();

			// To the script, a shell with these words in its command is node 1.
			String output = terminal.type("""
					: --node=1 ; echo $$ >sample-kv-app/data/node-1.pid
					sleep 600 & echo $! >sample-kv-app/data/node-9.pid
					bash run-cluster restart 9
					kill $!""");

			assertThat(output).doesNotContain("is taken").contains("node 9 has ended");
		}
	}

	/** Until a new process has become Java, it has the command of the script. */
	@Test
	void waitsForANodeThatIsStillBeginning(@TempDir Path directory) throws IOException {
		assumeThat(GettingStartedIT.isFree(8089)).as("port of the node").isTrue();
		try (Terminal terminal = withJava(directory, "[ $1 = -version ] || { sleep 1; echo started; }")) {
			assertThat(terminal.type("""
					: --node=1 ; echo $$ >sample-kv-app/data/node-1.pid
					bash run-cluster restart 9
					cat sample-kv-app/data/node-9.log""")).containsSubsequence("node 9 has ended", "started");
		}
	}

	/** Opens a terminal in a project whose nodes run a script instead of Java. */
	private static Terminal withJava(Path directory, String script) throws IOException {
		Files.copy(Manual.ROOT.resolve("run-cluster"), directory.resolve("run-cluster"));
		Files.createDirectories(directory.resolve("sample-kv-app/target/app"));
		Files.createDirectories(directory.resolve("sample-kv-app/data"));
		Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
		Files.writeString(java, script);
		assertThat(java.toFile().setExecutable(true)).isTrue();
		return new Terminal(directory, Map.of("JAVA_HOME", directory.resolve("jdk").toString()));
	}

	private static void closeAtFirstConnection(ServerSocket port) {
		try (port) {
			port.accept().close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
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
