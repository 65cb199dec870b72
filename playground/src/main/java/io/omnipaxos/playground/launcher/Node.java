package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node and its files. The files are all that launchers in different terminals share.
 *
 * @param data directory of its cluster
 */
record Node(int id, Path data) {

	private static final Pattern MEMBERS = Pattern.compile("\"nodes\":\\[([0-9,]+)]");

	Port port() {
		return new Port(this.id);
	}

	Path file(String extension) {
		return this.data.resolve("node-" + this.id + "." + extension);
	}

	/** Returns the argument that tells a process which node it is. */
	String argument() {
		return "--node=" + this.id;
	}

	Process start(List<String> command) throws IOException {
		Process process = new ProcessBuilder(Platform.detached(command)).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(file("log").toFile()))
			.start();
		process.getOutputStream().close();
		try {
			Files.writeString(file("pid"), process.pid() + "\n");
		}
		// On a full disk, no launcher could find the process to stop it.
		catch (IOException ex) {
			process.destroyForcibly();
			throw ex;
		}
		return process;
	}

	/**
	 * Asks the launcher of the cluster to start it, as only a parent learns how it ends.
	 */
	void request() throws IOException {
		Files.write(file("start"), new byte[0]);
	}

	boolean isRequested() {
		return Files.exists(file("start"));
	}

	void withdrawRequest() {
		try {
			Files.deleteIfExists(file("start"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns whether it was started, although it may have ended since. */
	boolean wasStarted() {
		return Files.exists(file("pid"));
	}

	/** Returns the process with the recorded ID, which may be dying, or another one. */
	Optional<ProcessHandle> recordedProcess() {
		try {
			String pid = Files.readString(file("pid"), StandardCharsets.ISO_8859_1).strip();
			return pid.matches("[0-9]{1,18}") ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
		}
		catch (NoSuchFileException neverStarted) {
			return Optional.empty();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	Optional<ProcessHandle> process() {
		return recordedProcess().filter((process) -> Platform.isSame(process, argument(),
				Instant.ofEpochMilli(file("pid").toFile().lastModified())));
	}

	boolean isRunning() {
		return process().isPresent();
	}

	Optional<Port.Answer> health() {
		return port().get("/actuator/health");
	}

	/** Returns the IDs of the nodes that vote, or none unless this node is healthy. */
	List<Integer> members() {
		return health().filter(Port.Answer::ok)
			.flatMap((healthy) -> port().get("/actuator/omnipaxos"))
			.map((answer) -> MEMBERS.matcher(answer.body()))
			.filter(Matcher::find)
			.map((found) -> Stream.of(found.group(1).split(",")).map(Integer::valueOf).toList())
			.orElse(List.of());
	}

}
