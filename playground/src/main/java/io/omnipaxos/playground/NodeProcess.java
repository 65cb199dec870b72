package io.omnipaxos.playground;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.playground.network.Links;
import org.jspecify.annotations.Nullable;

/**
 * A node of the sample, which is connected to the others through links. Thread-safe.
 */
final class NodeProcess {

	private final int pid;

	private final List<String> command;

	private final Path log;

	private @Nullable Process process;

	private boolean paused;

	NodeProcess(int pid, Links links, Path jar, Path directory) {
		this.pid = pid;
		this.log = directory.resolve("node-" + pid + ".log");
		this.command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", jar.toString(), "--node=" + pid,
				"--kv.data-dir=" + directory.toAbsolutePath(), "--kv.timeout=2s",
				"--omnipaxos.storage.jdbc.journal=true",
				"--omnipaxos.cluster.nodes=" + IntStream.rangeClosed(1, links.size())
					.mapToObj(String::valueOf)
					.collect(Collectors.joining(","))));
		for (int peer = 1; peer <= links.size(); peer++) {
			String address = (peer == pid) ? "127.0.0.1:808" + pid : links.address(pid, peer);
			this.command.add("--omnipaxos.peers.%s=http://%s".formatted(peer, address));
		}
	}

	int pid() {
		return this.pid;
	}

	synchronized void start() {
		if (this.process != null && this.process.isAlive()) {
			return;
		}
		try {
			Files.createDirectories(this.log.getParent());
			this.process = new ProcessBuilder(this.command).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(this.log.toFile()))
				.start();
			this.paused = false;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Node %s can't be started".formatted(this.pid), ex);
		}
	}

	/** Kills the process like {@code kill -9}, without any cleanup. */
	synchronized void kill() {
		if (this.process != null) {
			this.process.destroyForcibly();
		}
	}

	/** Pauses or resumes the process, which can't notice that. */
	synchronized void pause(boolean pause) {
		if (this.process == null || !this.process.isAlive() || this.paused == pause) {
			return;
		}
		try {
			int exit = new ProcessBuilder("kill", pause ? "-STOP" : "-CONT", Long.toString(this.process.pid()))
				.inheritIO()
				.start()
				.waitFor();
			this.paused = (exit == 0) ? pause : this.paused;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Node %s can't be paused".formatted(this.pid), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Returns {@code dead}, {@code paused} or {@code up}. */
	synchronized String state() {
		if (this.process == null || !this.process.isAlive()) {
			return "dead";
		}
		return this.paused ? "paused" : "up";
	}

}
