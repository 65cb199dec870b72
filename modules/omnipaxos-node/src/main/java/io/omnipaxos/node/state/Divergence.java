package io.omnipaxos.node.state;

import java.util.List;
import java.util.SortedSet;

/**
 * Nodes have different states, although they have applied the same commands with the same
 * code: a command is not deterministic, or a machine is broken.
 *
 * @param state name of the state's log
 * @param index index of the log at which they differ
 * @param lastEqual last index at which the states of all nodes were equal, or -1
 * @param differing pids of the nodes that differ from the majority; all of them if there
 * is none
 * @param here whether this node is one of them
 * @param commands commands that were applied since then, or since this node started:
 * their types, and how many of each, such as {@code reserve (12)}
 */
public record Divergence(String state, long index, long lastEqual, SortedSet<Long> differing, boolean here,
		List<String> commands) {
}
