package io.omnipaxos.playground.launcher;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What differs between Windows and the other systems. */
final class Platform {

	static final boolean WINDOWS = File.separatorChar == '\\';

	static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

	static final String MAVEN = WINDOWS ? "mvn.cmd" : "mvn";

	/** Some file systems round the time of a file to two seconds. */
	private static final Duration ROUNDING = Duration.ofSeconds(2);

	private Platform() {
	}

	/**
	 * Returns a command that ignores Ctrl-C, Ctrl-Z and the end of its terminal, so that
	 * a node outlives the restart that has started it. On Windows, it gets a hidden
	 * console.
	 */
	static List<String> detached(List<String> command) {
		List<String> shell = WINDOWS ? List.of() : List.of("/bin/sh", "-c", "trap '' INT HUP TSTP; exec \"$@\"", "sh");
		return Stream.concat(shell.stream(), command.stream()).toList();
	}

	/**
	 * Returns whether a process is the one that was started, and has not just got its ID.
	 * Windows does not tell the arguments. Elsewhere, the time of the start shifts with
	 * the clock, and a dead process keeps it until its parent asks.
	 * @param argument one that it was started with
	 * @param recorded when its ID was written down
	 */
	static boolean isSame(ProcessHandle process, String argument, Instant recorded) {
		ProcessHandle.Info info = process.info();
		if (WINDOWS) {
			return info.startInstant().filter(recorded.plus(ROUNDING)::isAfter).isPresent();
		}
		return info.commandLine().filter((line) -> line.contains(" " + argument + " ")).isPresent();
	}

}
