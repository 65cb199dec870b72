package io.omnipaxos.test.internal.simulation;

import java.util.List;
import java.util.function.Predicate;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.NodeId;

/**
 * A condition for which a simulation waits.
 *
 * @param description description for the message if it is not met
 * @param test whether it is met
 */
public record Condition(String description, Predicate<SimulatedCluster> test) {

	/** All nodes, running or not, have decided exactly these entries. */
	public static Condition everyNodeDecided(String... entries) {
		List<String> wanted = List.of(entries);
		return new Condition("every node decided " + wanted,
				(cluster) -> cluster.nodes().stream().allMatch((node) -> node.decided().equals(wanted)));
	}

	/** A node has decided exactly these entries. */
	public static Condition decidedBy(NodeId node, String... entries) {
		List<String> wanted = List.of(entries);
		return new Condition("%s decided %s".formatted(node, wanted),
				(cluster) -> cluster.node(node).decided().equals(wanted));
	}

	/** All running nodes have decided this number of entries. */
	public static Condition everyRunningNodeDecided(long entries) {
		return new Condition("every running node decided " + entries + " entries",
				(cluster) -> cluster.runningNodes()
					.stream()
					.allMatch((node) -> node.core().indexes().decided() >= entries));
	}

	/** An append is decided, as reported by its node. */
	public static Condition decided(SimulatedAppend append) {
		return new Condition(append + " is decided", (cluster) -> append.outcome() == SimulatedAppend.Outcome.DECIDED);
	}

	/** A barrier is reached. */
	public static Condition reached(SimulatedBarrier barrier) {
		return new Condition(barrier + " is reached", (cluster) -> barrier.isReached());
	}

	/** A node leads in the Accept phase. */
	public static Condition leaderIs(NodeId node) {
		return new Condition(node + " leads", (cluster) -> cluster.node(node).isRunning()
				&& cluster.node(node).core().status().role() == Role.LEADING);
	}

	/** A node leads in the Accept phase, and all running nodes follow it. */
	public static Condition oneLeader() {
		return new Condition("one leader is followed by every running node",
				(cluster) -> new Convergence(cluster).hasOneLeader());
	}

	/**
	 * All nodes are running, are in sync with the same leader, and have decided
	 * everything. Nothing is pending.
	 */
	public static Condition converged() {
		return new Condition("all nodes are equal and up to date, and nothing is pending",
				(cluster) -> new Convergence(cluster).isComplete());
	}

}
