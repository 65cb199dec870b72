package io.omnipaxos.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts programs of the tests in separate processes. */
final class JavaProcess {

	private JavaProcess() {
	}

	/** Starts a program whose standard error is discarded. */
	static Process start(List<String> wrapper, Class<?> program, Object... arguments) throws IOException {
		return builder(wrapper, program, arguments).redirectError(ProcessBuilder.Redirect.DISCARD).start();
	}

	static ProcessBuilder builder(List<String> wrapper, Class<?> program, Object... arguments) {
		List<String> command = new ArrayList<>(wrapper);
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-cp",
				System.getProperty("java.class.path")));
		command.add(program.getName());
		for (Object argument : arguments) {
			command.add(argument.toString());
		}
		return new ProcessBuilder(command);
	}

	static boolean isTraceable() throws InterruptedException {
		try {
			return new ProcessBuilder("strace", "-V").redirectErrorStream(true).start().waitFor() == 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
