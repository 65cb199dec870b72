package io.omnipaxos.node;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Nodes to add to the members of a cluster, members to remove, and other quorums.
 *
 * @param add nodes to add, each with its address, which is empty if the others already
 * know it or need none. If a node is already a member, it has lost its storage, and gets
 * its vote back
 * @param remove nodes to remove
 * @param quorums sizes of the quorums from then on; if {@code null}, they stay as long as
 * the number of members does, and are majorities otherwise
 */
public record MemberChange(Map<NodeId, String> add, Set<NodeId> remove, @Nullable FlexibleQuorum quorums) {

	public MemberChange {
		add = Collections.unmodifiableMap(new TreeMap<>(add));
		remove = Collections.unmodifiableSet(new TreeSet<>(remove));
		check(!add.isEmpty() || !remove.isEmpty() || quorums != null, "Name a node to add or to remove");
		check(!add.containsKey(NodeId.NONE) && !remove.contains(NodeId.NONE), "A pid must be positive");
		check(add.values().stream().allMatch((address) -> address.length() <= Membership.MAX_ADDRESS_LENGTH),
				"An address has at most %s characters".formatted(Membership.MAX_ADDRESS_LENGTH));
		check(Collections.disjoint(add.keySet(), remove),
				"A node can't be added and removed at the same time. To give a node that has lost its storage"
						+ " its vote back, only add it");
	}

	/** Creates a change that names no quorums. */
	public MemberChange(Map<NodeId, String> add, Set<NodeId> remove) {
		this(add, remove, null);
	}

	private static void check(boolean holds, String rule) {
		if (!holds) {
			throw new IllegalArgumentException(rule);
		}
	}

	/** Returns a change that adds nodes whose addresses are known, or not needed. */
	public static MemberChange adding(long... pids) {
		return new MemberChange(nodes(pids).stream().collect(Collectors.toMap((node) -> node, (node) -> "")), Set.of());
	}

	/** Returns a change that removes nodes. */
	public static MemberChange removing(long... pids) {
		return new MemberChange(Map.of(), nodes(pids));
	}

	/** Returns this change with additional nodes to remove. */
	public MemberChange andRemoving(long... pids) {
		Set<NodeId> all = new TreeSet<>(this.remove);
		all.addAll(nodes(pids));
		return new MemberChange(this.add, all, this.quorums);
	}

	private static Set<NodeId> nodes(long... pids) {
		return Arrays.stream(pids).mapToObj(NodeId::new).collect(Collectors.toSet());
	}

	@Override
	public String toString() {
		String nodes = "add %s, remove %s".formatted(pids(this.add.keySet()), pids(this.remove));
		return (this.quorums != null)
				? "%s, quorums %s/%s".formatted(nodes, this.quorums.readQuorumSize(), this.quorums.writeQuorumSize())
				: nodes;
	}

	private static String pids(Collection<NodeId> nodes) {
		return nodes.stream().map((node) -> Long.toString(node.value())).collect(Collectors.joining(", ", "{", "}"));
	}

}
