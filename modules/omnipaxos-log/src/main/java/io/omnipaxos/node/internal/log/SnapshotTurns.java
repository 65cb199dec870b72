package io.omnipaxos.node.internal.log;

import java.util.List;

import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Determines when a node takes its regular snapshots, so that the nodes of a cluster
 * don't all take theirs at the same time, and the leader is the last. This needs no
 * messages, because all nodes count the same entries.
 * <p>
 * The log is divided into sections of equal length, and each section into as many parts
 * as there are nodes. A node takes its snapshot at the start of its part.
 */
final class SnapshotTurns {

	private SnapshotTurns() {
	}

	/**
	 * Returns the length of the log at which the next snapshot is due.
	 * @param last index of the last one, or start of the log
	 * @param every length of a section
	 * @param place place of the node, from 0
	 * @param nodes number of nodes
	 * @return length, less than {@code last + 2 * every}
	 */
	static long due(long last, long every, int place, int nodes) {
		if (nodes == 1) {
			return last + every;
		}
		long offset = every * place / nodes;
		// If the last one was a little late, the node must not skip a section.
		long earliest = last + every - every / (2L * nodes);
		long stretches = Math.max(0, Math.floorDiv(earliest - offset + every - 1, every));
		return stretches * every + offset;
	}

	/** Returns the place of a node: by pid, but the leader comes last. */
	static int place(NodeId self, List<NodeId> nodes, @Nullable NodeId leader) {
		if (self.equals(leader)) {
			return nodes.size() - 1;
		}
		return (int) nodes.stream().filter((node) -> !node.equals(leader) && node.compareTo(self) < 0).count();
	}

}
