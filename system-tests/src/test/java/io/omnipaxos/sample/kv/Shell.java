package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the programs of a machine's administration. */
final class Shell {

	private Shell() {
	}

	/** Runs a command whose arguments have no spaces, and fails with its output. */
	static void run(Path directory, String command) throws IOException {
		Process process = new ProcessBuilder(command.split(" ", -1)).directory(directory.toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.onExit().join().exitValue()).as("%s: %s", command, output).isZero();
	}

}
