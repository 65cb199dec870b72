package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts and stops the nodes of one directory. Thread-safe. */
final class Cluster {

	private static final Duration START = Duration.ofMinutes(3);

	/** A node has twenty seconds, and 'kv.timeout' for its last requests. */
	private static final Duration STOP = Duration.ofSeconds(25);

	private final int size;

	private final List<Node> all;

	private boolean closed;

	Cluster(int size, Path data) {
		this.size = size;
		this.all = IntStream.rangeClosed(1, 9).mapToObj((id) -> new Node(id, data)).toList();
	}

	/** Returns the nodes that it began with, and those that were added later. */
	private List<Node> known() {
		return this.all.stream().filter((node) -> node.id() <= this.size || Files.exists(node.file("mv.db"))).toList();
	}

	List<Node> started() {
		return this.all.stream().filter(Node::wasStarted).toList();
	}

	boolean isRunning() {
		return this.all.stream().anyMatch(Node::isRunning);
	}

	/** Nodes outlive a launcher that is killed. */
	void requireStopped() {
		String pids = this.all.stream()
			.flatMap((node) -> node.process().stream())
			.map((process) -> String.valueOf(process.pid()))
			.collect(Collectors.joining(" "));
		if (!pids.isEmpty()) {
			throw new Failure("nodes of an earlier start still run. Stop these processes: " + pids);
		}
		known().forEach((node) -> node.port().requireFree());
	}

	/** Starts the known nodes, and stops those again that are no longer members. */
	void start() throws IOException {
		for (Node node : this.all) {
			Files.deleteIfExists(node.file("pid"));
			Files.deleteIfExists(node.file("log"));
		}
		List<Node> nodes = known();
		System.out.printf("Starting nodes %s and waiting until they have a leader ...%n",
				nodes.stream().map((node) -> String.valueOf(node.id())).collect(Collectors.joining(" ")));
		startAndAwait(nodes);
		for (Node node : nodes) {
			if (isLeftOut(node)) {
				System.out.printf("Node %s was removed from the cluster, and is stopped%n", node.id());
				stop(List.of(node));
				Files.delete(node.file("pid"));
			}
		}
	}

	/** Restarts some nodes in turn, or all members if none is chosen. */
	void restart(List<Integer> chosen) throws IOException {
		List<Integer> ids = chosen.isEmpty() ? members() : chosen;
		for (Node node : ids.isEmpty() ? started() : ids.stream().map((id) -> this.all.get(id - 1)).toList()) {
			System.out.printf("Restarting node %s ...%n", node.id());
			stop(List.of(node));
			node.port().requireFree();
			startAndAwait(List.of(node));
			if (isLeftOut(node)) {
				System.out.printf("Node %s has no vote. To give it one:%n  %s%n", node.id(), Hints.add(node));
			}
		}
	}

	private void startAndAwait(List<Node> nodes) throws IOException {
		Map<Node, Process> processes = launch(nodes);
		Instant deadline = Instant.now().plus(START);
		for (Node node : nodes) {
			if (!Waits.until(deadline, () -> isReady(node, processes))) {
				throw new Failure("node %s is not healthy after %s s; see %s".formatted(node.id(), START.toSeconds(),
						node.file("log")));
			}
		}
	}

	/** Otherwise, a node could begin after Ctrl-C has stopped the others. */
	private synchronized Map<Node, Process> launch(List<Node> nodes) throws IOException {
		Map<Node, Process> processes = new LinkedHashMap<>();
		for (Node node : this.closed ? List.<Node>of() : nodes) {
			processes.put(node, node.start(Sample.commandOf(node, this.size)));
		}
		return processes;
	}

	/** It may wait for another node, so the end of any is reported at once. */
	private boolean isReady(Node node, Map<Node, Process> starting) {
		starting.forEach((other, process) -> {
			if (!process.isAlive()) {
				throw new Failure("node %s has ended; %s says why".formatted(other.id(), other.file("log")));
			}
		});
		return node.health().filter(Port.Answer::ok).isPresent() || isLeftOut(node);
	}

	/** Returns the nodes that vote, as a healthy node knows them, or none. */
	private List<Integer> members() {
		return started().stream().map(Node::members).filter((ids) -> !ids.isEmpty()).findFirst().orElse(List.of());
	}

	/** Returns whether a node runs, and the others have removed it, or not added it. */
	private boolean isLeftOut(Node node) {
		List<Integer> members = node.health().isPresent() ? members() : List.of();
		return !members.isEmpty() && !members.contains(node.id());
	}

	/** Asks nodes to end, and kills them if that takes too long. */
	private static void stop(List<Node> nodes) throws IOException {
		Instant deadline = Instant.now().plus(STOP);
		nodes.forEach((node) -> node.process().ifPresent(ProcessHandle::destroy));
		boolean inTime = Waits.until(deadline, () -> nodes.stream().noneMatch(Node::isRunning));
		nodes.forEach((node) -> node.process().ifPresent(ProcessHandle::destroyForcibly));
		// A killed process loses its command at once, and its port after its memory.
		Waits.until(Instant.now().plus(STOP),
				() -> nodes.stream().noneMatch((node) -> node.recordedProcess().isPresent() && node.port().isTaken()));
		Sample.afterStop(inTime);
	}

	/** Stops all nodes for good. */
	synchronized void close() throws IOException {
		this.closed = true;
		stop(started());
	}

}
