package io.omnipaxos.core.internal.catchup;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.Notice.CatchUpImpossible;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/** The nodes that were asked for decided entries and have already compacted them. */
final class Unavailable {

	/** First index that each of them still has. */
	private final Map<NodeId, Long> nodes = new HashMap<>();

	private long missingFrom = -1;

	void add(NodeId node, long firstIndex) {
		this.nodes.put(node, firstIndex);
	}

	Set<NodeId> nodes() {
		return this.nodes.keySet();
	}

	/** Clears the set, so that these nodes are asked again. */
	void forget() {
		this.nodes.clear();
	}

	/** Returns the first index that every node that was asked has compacted, or -1. */
	long missingFrom() {
		return this.missingFrom;
	}

	/** Records that another node had the entries. */
	void found() {
		this.missingFrom = -1;
	}

	/**
	 * Records that all nodes that were asked have compacted the entry at {@code index}.
	 * Returns the notice for the owner, or {@code null} if it was already sent.
	 */
	Notice.@Nullable CatchUpImpossible missing(long index) {
		if (this.missingFrom == index) {
			return null;
		}
		this.missingFrom = index;
		long available = this.nodes.values().stream().mapToLong(Long::longValue).min().orElse(index);
		return new Notice.CatchUpImpossible(index, available);
	}

}
