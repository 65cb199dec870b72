package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Starts nodes, and starts those again that have exited for that purpose. A node that is
 * killed stays down. Thread-safe.
 */
final class Supervisor {

	/** The statuses of {@code ExitOnOutOfMemoryError} and {@code exit-on-failure}. */
	private static final Set<Integer> ASKS_FOR_RESTART = Set.of(3, 75);

	/** The status of a start that has failed, as on a disk that is still full. */
	private static final int REFUSED = 1;

	private static final Duration PAUSE = Duration.ofSeconds(2);

	private final Function<Node, List<String>> commands;

	private final Map<Node, Process> children = new HashMap<>();

	/** Nodes that have not been healthy since their failure. */
	private final Set<Node> failed = new HashSet<>();

	/** Those of them that nobody has stopped, with their earliest next start. */
	private final Map<Node, Instant> recovering = new HashMap<>();

	private boolean closed;

	Supervisor(Function<Node, List<String>> commands) {
		this.commands = commands;
	}

	/** Returns whether its process is alive. After {@link #close()}, none is started. */
	synchronized BooleanSupplier start(Node node) throws IOException {
		if (this.closed) {
			return () -> true;
		}
		Process process = node.start(this.commands.apply(node));
		this.children.put(node, process);
		return process::isAlive;
	}

	/** Does what is due for a node, and returns whether it runs or will. */
	synchronized boolean lookAfter(Node node) {
		Process child = this.children.get(node);
		if (child != null && !child.isAlive()) {
			this.children.remove(node);
			ended(node, child.exitValue());
		}
		if (node.isRequested() && !this.children.containsKey(node)) {
			if (this.failed.contains(node)) {
				this.recovering.put(node, Instant.now().plus(PAUSE));
			}
			tryToStart(node);
			node.withdrawRequest();
		}
		else if (this.recovering.containsKey(node)) {
			recover(node, this.recovering.get(node));
		}
		return this.children.containsKey(node) || this.recovering.containsKey(node) || node.isRunning();
	}

	private void ended(Node node, int status) {
		if (ASKS_FOR_RESTART.contains(status)) {
			System.out.printf("Node %s has failed, and is started again. Its disk may be full, or %s says why%n",
					node.id(), node.file("log"));
			this.failed.add(node);
			this.recovering.putIfAbsent(node, Instant.MIN);
		}
		else if (status != REFUSED) {
			this.recovering.remove(node);
		}
	}

	private void recover(Node node, Instant due) {
		if (Instant.now().isBefore(due)) {
			return;
		}
		this.recovering.put(node, Instant.now().plus(PAUSE));
		if (!this.children.containsKey(node)) {
			tryToStart(node);
		}
		else if (node.health().filter(Port.Answer::ok).isPresent()) {
			this.failed.remove(node);
			this.recovering.remove(node);
		}
	}

	private void tryToStart(Node node) {
		try {
			start(node);
		}
		catch (IOException ex) {
			System.out.printf("Node %s can't be started now: %s%n", node.id(), ex.getMessage());
		}
	}

	/** Otherwise, a node could begin after Ctrl-C has stopped the others. */
	synchronized void close() {
		this.closed = true;
	}

}
