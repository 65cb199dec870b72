package io.omnipaxos.sample.kv;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.released.PreviousRelease;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.condition.OS;

import org.springframework.util.FileSystemUtils;

/**
 * The executable jar, deployed for fast starts: extracted, with an archive of the classes
 * that it loads (class data sharing). Three nodes that start at the same time on two
 * cores take half the time.
 */
public final class UnpackedSample {

	private static final Duration PATIENCE = Duration.ofSeconds(120);

	private static final Path DIRECTORY = Path.of(System.getProperty("sample.work", ""), "unpacked");

	private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");

	/** The extracted jar. Its date is always that of the release. */
	private static final Path SOURCE = DIRECTORY.resolve("source.jar");

	private static final List<String> PROGRAM = unpack(Path.of(System.getProperty("sample.jar", "")));

	private UnpackedSample() {
	}

	/** Returns how to run it, for the tests of one build. */
	public static List<String> program() {
		return PROGRAM;
	}

	/** Returns how to run another application with the same libraries. */
	public static List<String> program(Path classes, String application) {
		List<String> command = new ArrayList<>(SampleNode.JAVA);
		command.add(PROGRAM.get(0));
		// The archive is for class paths that begin with the jar.
		command.addAll(List.of("-cp", PROGRAM.get(2) + File.pathSeparator + classes, application));
		return command;
	}

	/** Returns how to run the previous release of the application. */
	static List<String> previous() {
		return List.of("-jar", PreviousRelease.sample().toString());
	}

	/** Returns how to run another application on the previous release. */
	static List<String> previous(Path classes, String application) {
		return List.of("-cp", PreviousRelease.sample() + File.pathSeparator + classes, application);
	}

	/** Does this once for all processes of the tests. */
	private static List<String> unpack(Path jar) {
		Path unpacked = DIRECTORY.resolve(jar.getFileName());
		Path lock = DIRECTORY.resolveSibling("unpacked.lock");
		try {
			Files.createDirectories(lock.getParent());
			try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
				channel.lock();
				if (!Files.exists(unpacked) || !Files.exists(SOURCE) || Files.mismatch(SOURCE, jar) >= 0) {
					FileSystemUtils.deleteRecursively(DIRECTORY);
					run("-Djarmode=tools", "-jar", jar.toString(), "extract", "--destination", DIRECTORY.toString());
					// On Windows, a node can only be killed, and then writes no archive.
					if (!OS.WINDOWS.isCurrentOs()) {
						serve(List.of("-XX:ArchiveClassesAtExit=" + ARCHIVE, "-jar", unpacked.toString()));
					}
					Files.copy(jar, SOURCE);
				}
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException("The sample was not unpacked to " + DIRECTORY, ex);
		}
		return List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-jar", unpacked.toString());
	}

	/**
	 * Loads everything that a node needs until its first answer, not only until its
	 * start.
	 */
	private static void serve(List<String> program) throws IOException {
		SampleNode.Site site = SampleNode.Site.here(FreePorts.take());
		List<String> alone = List.of("--node=1", "--omnipaxos.cluster.nodes=1", "--server.port=" + site.port(),
				"--kv.data-dir=" + DIRECTORY.resolve("data"));
		try (SampleNode node = new SampleNode(site, DIRECTORY.resolveSibling("unpacked.log"), program, alone)) {
			node.start();
			node.awaitHealthy();
			node.client().put("key", 1).ok();
			node.client().get("kv/key");
			// Writes the archive at its end, which takes long on a busy machine.
			node.stop(PATIENCE);
		}
	}

	private static void run(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(SampleNode.JAVA);
		command.addAll(List.of(arguments));
		Path output = DIRECTORY.resolveSibling("unpacked.log");
		Process process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
			.start();
		try {
			if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
				throw new IllegalStateException("%s has failed; see %s".formatted(command, output));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
		finally {
			process.destroyForcibly();
		}
	}

}
