package io.omnipaxos.core.model;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The nodes that replicate a log, and the sizes of the quorums.
 * <p>
 * Source: {@code ClusterConfig} of the Rust library, which does not allow a single node.
 *
 * @param configurationId number of the configuration, positive; each configuration of a
 * log has a higher number than the previous one
 * @param nodes pids of the nodes, without duplicates, in any order; gaps are allowed
 * @param flexibleQuorum sizes of the quorums, or {@code null} for majorities
 */
public record ClusterConfig(int configurationId, List<NodeId> nodes, @Nullable FlexibleQuorum flexibleQuorum) {

	public ClusterConfig {
		nodes = List.copyOf(nodes);
		check(configurationId > 0, "The configuration id must be positive, not " + configurationId);
		check(!nodes.isEmpty(), "A cluster needs at least one node");
		check(!nodes.contains(NodeId.NONE), "A pid must be positive");
		check(new LinkedHashSet<>(nodes).size() == nodes.size(), "A pid is listed twice among the nodes " + nodes);
		if (flexibleQuorum != null) {
			checkQuorums(nodes.size(), flexibleQuorum.readQuorumSize(), flexibleQuorum.writeQuorumSize());
		}
	}

	/** Returns a configuration that decides by majorities. */
	public static ClusterConfig of(int configurationId, long... pids) {
		return new ClusterConfig(configurationId, Arrays.stream(pids).mapToObj(NodeId::new).toList(), null);
	}

	private static void checkQuorums(int nodes, int read, int write) {
		int least = Math.min(2, nodes);
		check(read >= least && read <= nodes, "The read quorum must be %s to %s, not %s".formatted(least, nodes, read));
		check(write >= least && write <= nodes,
				"The write quorum must be %s to %s, not %s".formatted(least, nodes, write));
		check(read + write > nodes, "The quorums %s and %s must overlap: their sum must exceed the number of nodes, %s"
			.formatted(read, write, nodes));
		// Otherwise, nodes that can prepare but never accept would keep deposing a node
		// that can do both.
		check(read >= write, "The read quorum %s must not be smaller than the write quorum %s".formatted(read, write));
	}

	private static void check(boolean holds, String rule) {
		if (!holds) {
			throw new IllegalArgumentException(rule);
		}
	}

	/** Returns the number of nodes that must promise a ballot before its owner leads. */
	public int prepareQuorum() {
		return (this.flexibleQuorum != null) ? this.flexibleQuorum.readQuorumSize() : this.nodes.size() / 2 + 1;
	}

	/** Returns the number of nodes that must accept an entry before it is decided. */
	public int writeQuorum() {
		return (this.flexibleQuorum != null) ? this.flexibleQuorum.writeQuorumSize() : this.nodes.size() / 2 + 1;
	}

	/**
	 * Returns whether the other configuration is equivalent: the same id, the same nodes
	 * in any order, and quorums of the same sizes.
	 */
	public boolean isSameAs(ClusterConfig other) {
		return this.configurationId == other.configurationId && hasSameNodes(other);
	}

	/**
	 * Returns whether the other configuration has the same nodes, and quorums of the same
	 * sizes.
	 */
	public boolean hasSameNodes(ClusterConfig other) {
		return Set.copyOf(this.nodes).equals(Set.copyOf(other.nodes)) && prepareQuorum() == other.prepareQuorum()
				&& writeQuorum() == other.writeQuorum();
	}

	/** Returns the next configuration, with the same nodes and quorums. */
	public ClusterConfig next() {
		return new ClusterConfig(Math.addExact(this.configurationId, 1), this.nodes, this.flexibleQuorum);
	}

	/** Returns all nodes except {@code self}, in the order of {@link #nodes()}. */
	public List<NodeId> peersOf(NodeId self) {
		return this.nodes.stream().filter((node) -> !node.equals(self)).toList();
	}

	@Override
	public String toString() {
		return describe((node) -> Long.toString(node.value()));
	}

	/** Returns the same text as {@link #toString()}, with other names of the nodes. */
	public String describe(Function<NodeId, String> names) {
		String quorums = (this.flexibleQuorum != null) ? ", quorums %s/%s".formatted(prepareQuorum(), writeQuorum())
				: "";
		return "configuration %s of {%s}%s".formatted(this.configurationId,
				this.nodes.stream().map(names).collect(Collectors.joining(", ")), quorums);
	}

}
