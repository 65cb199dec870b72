package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The jar of the sample with its libraries next to it, and an archive of the classes that
 * a node needs. It starts in half the time, and a build does not replace it under the
 * nodes.
 */
final class Sample {

	private static final Path DIRECTORY = Build.JAR.resolveSibling("app");

	static final Path JAR = DIRECTORY.resolve(Build.JAR.getFileName());

	/** Only the JDK that wrote an archive can read it. */
	private static final Path ARCHIVE = DIRECTORY.resolve("classes-" + Runtime.version() + ".jsa");

	private static final Path NEW_ARCHIVE = Path.of(ARCHIVE + ".new");

	private Sample() {
	}

	static void unpackIfNeeded() throws IOException, InterruptedException {
		if (DIRECTORY.toFile().lastModified() >= Build.BUILT.toFile().lastModified()) {
			return;
		}
		System.out.println("Unpacking it, so that nodes start faster ...");
		Path unfinished = Path.of(DIRECTORY + ".new");
		delete(DIRECTORY);
		delete(unfinished);
		Process extraction = new ProcessBuilder(Platform.JAVA, "-XX:TieredStopAtLevel=1", "-Djarmode=tools", "-jar",
				Build.JAR.toString(), "extract", "--destination", unfinished.toString())
			.inheritIO()
			.start();
		if (extraction.waitFor() != 0) {
			throw new Failure("%s can't be unpacked. Delete it, so that it is built again".formatted(Build.JAR));
		}
		// The extraction gives the directory the time of the release.
		Files.setLastModifiedTime(Files.move(unfinished, DIRECTORY), FileTime.from(Instant.now()));
	}

	private static void delete(Path directory) throws IOException {
		if (Files.exists(directory)) {
			try (Stream<Path> files = Files.walk(directory)) {
				for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
					Files.delete(file);
				}
			}
		}
	}

	/**
	 * Returns the command of a node. Its code is compiled quickly, and not well, because
	 * nodes that have just started share this machine.
	 * @param size number of nodes with which its cluster has begun
	 */
	static List<String> commandOf(Node node, int size) {
		List<String> command = new ArrayList<>(List.of(Platform.JAVA, "-Xmx256m", "-XX:+UseSerialGC",
				"-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", "-Xlog:cds*=error"));
		if (Files.exists(ARCHIVE)) {
			command.add("-XX:SharedArchiveFile=" + ARCHIVE);
		}
		// The node writes it when it stops in order, which Windows has no signal for.
		else if (node.id() == size && !Platform.WINDOWS) {
			command.add("-XX:ArchiveClassesAtExit=" + NEW_ARCHIVE);
		}
		command.addAll(List.of("-jar", JAR.toString(), node.argument(), "--kv.data-dir=./" + node.data(),
				"--omnipaxos.storage.jdbc.journal=true", "--omnipaxos.shutdown.exit-on-failure=true"));
		if (size != Options.USUAL_SIZE) {
			command.add("--omnipaxos.cluster.nodes="
					+ IntStream.rangeClosed(1, size).mapToObj(String::valueOf).collect(Collectors.joining(",")));
		}
		return command;
	}

	/**
	 * Puts the archive in place, if a node has written one.
	 * @param complete whether no node was killed while it stopped
	 */
	static void afterStop(boolean complete) throws IOException {
		if (complete && Files.exists(NEW_ARCHIVE)) {
			Files.move(NEW_ARCHIVE, ARCHIVE, StandardCopyOption.REPLACE_EXISTING);
		}
		Files.deleteIfExists(NEW_ARCHIVE);
	}

}
