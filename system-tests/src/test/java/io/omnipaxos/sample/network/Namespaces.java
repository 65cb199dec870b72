package io.omnipaxos.sample.network;

import java.util.List;
import java.util.stream.Stream;

/**
 * Network namespaces whose names contain the id of the process that created them, so that
 * a later process can find those of a killed one.
 */
final class Namespaces {

	private static final String PREFIX = "opx-";

	private Namespaces() {
	}

	static String name(int network, String part) {
		return "%s%d-%d-%s".formatted(PREFIX, ProcessHandle.current().pid(), network, part);
	}

	static void add(String name) {
		Command.run("ip", "netns", "add", name);
	}

	/** Deletes a namespace, and all interfaces in it or connected to it. */
	static void delete(String name) {
		Command.run("ip", "netns", "delete", name);
	}

	/**
	 * Deletes the namespaces of processes that no longer exist, including everything that
	 * runs there.
	 */
	static void deleteLeftovers() {
		for (String name : all()) {
			if (ProcessHandle.of(Long.parseLong(name.split("-")[1])).isEmpty()) {
				Command.run("ip", "netns", "pids", name)
					.lines()
					.map(Long::valueOf)
					.flatMap((pid) -> ProcessHandle.of(pid).stream())
					.forEach(ProcessHandle::destroyForcibly);
				delete(name);
			}
		}
	}

	/** Returns the namespaces that this class has created, in any process. */
	static List<String> all() {
		Stream<String> lines = Command.run("ip", "netns", "list").lines();
		return lines.map((line) -> line.split(" ")[0])
			.filter((name) -> name.matches(PREFIX + "[0-9]+-[0-9]+-[a-z0-9]+"))
			.toList();
	}

}
