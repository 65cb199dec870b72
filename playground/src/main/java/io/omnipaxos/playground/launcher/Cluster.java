package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts and stops the nodes of one directory. Thread-safe. */
final class Cluster {

	private static final Duration START = Duration.ofMinutes(3);

	/** A node has twenty seconds, and 'kv.timeout' for its last requests. */
	private static final Duration STOP = Duration.ofSeconds(25);

	/** After Ctrl-Z, a launcher keeps its lock, but starts no node. */
	private static final Duration REQUEST = Duration.ofSeconds(10);

	private final int size;

	private final List<Node> all;

	private final Supervisor supervisor;

	Cluster(int size, Path data) {
		this.size = size;
		this.supervisor = new Supervisor((node) -> Sample.commandOf(node, size));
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
			node.withdrawRequest();
		}
		List<Node> nodes = known();
		System.out.printf("Starting nodes %s and waiting until they have a leader ...%n",
				nodes.stream().map((node) -> String.valueOf(node.id())).collect(Collectors.joining(" ")));
		Map<Node, BooleanSupplier> processes = new LinkedHashMap<>();
		for (Node node : nodes) {
			processes.put(node, this.supervisor.start(node));
		}
		await(processes);
		for (Node node : nodes) {
			if (isLeftOut(node)) {
				System.out.printf("Node %s was removed from the cluster, and is stopped%n", node.id());
				stop(List.of(node));
				Files.delete(node.file("pid"));
			}
		}
	}

	/** Restarts the nodes that fail, until all have ended for another reason. */
	void supervise() {
		Waits.until(Instant.MAX, () -> this.all.stream().filter(this.supervisor::lookAfter).toList().isEmpty());
	}

	/**
	 * Restarts some nodes in turn, or all members if none is chosen.
	 * @param supervised whether the launcher that has started the cluster still runs
	 */
	void restart(List<Integer> chosen, BooleanSupplier supervised) throws IOException {
		List<Integer> ids = chosen.isEmpty() ? members() : chosen;
		for (Node node : ids.isEmpty() ? started() : ids.stream().map((id) -> this.all.get(id - 1)).toList()) {
			System.out.printf("Restarting node %s ...%n", node.id());
			stop(List.of(node));
			node.port().requireFree();
			await(Map.of(node, startAgain(node, supervised)));
			if (isLeftOut(node)) {
				System.out.printf("Node %s has no vote. To give it one:%n  %s%n", node.id(), Hints.add(node));
			}
		}
	}

	/** Returns whether its process is alive. */
	private BooleanSupplier startAgain(Node node, BooleanSupplier supervised) throws IOException {
		node.request();
		Waits.until(Instant.now().plus(REQUEST), () -> !node.isRequested() || !supervised.getAsBoolean());
		if (node.isRequested()) {
			node.withdrawRequest();
			return this.supervisor.start(node);
		}
		Optional<ProcessHandle> process = node.recordedProcess();
		return () -> process.filter(ProcessHandle::isAlive).isPresent();
	}

	private void await(Map<Node, BooleanSupplier> processes) {
		Instant deadline = Instant.now().plus(START);
		for (Node node : processes.keySet()) {
			if (!Waits.until(deadline, () -> isReady(node, processes))) {
				throw new Failure("node %s is not healthy after %s s; see %s".formatted(node.id(), START.toSeconds(),
						node.file("log")));
			}
		}
	}

	/** It may wait for another node, so the end of any is reported at once. */
	private boolean isReady(Node node, Map<Node, BooleanSupplier> starting) {
		starting.forEach((other, alive) -> {
			if (!alive.getAsBoolean()) {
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
	void close() throws IOException {
		this.supervisor.close();
		stop(started());
	}

}
