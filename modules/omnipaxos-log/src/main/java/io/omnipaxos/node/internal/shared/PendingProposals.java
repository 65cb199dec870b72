package io.omnipaxos.node.internal.shared;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.support.internal.shared.SharedStorage;

/**
 * The proposals of this instance that it has not read back yet: consecutive ones of one
 * session. The node limits their size, and sends again what is dropped here.
 */
final class PendingProposals {

	private final Deque<Entry> entries = new ArrayDeque<>();

	boolean isEmpty() {
		return this.entries.isEmpty();
	}

	/** Adds the proposals that continue the pending ones, or the log. */
	void add(List<Entry> proposed, SessionTable admitted) {
		for (Entry entry : proposed) {
			ProposalId id = entry.id();
			if (!this.entries.isEmpty() && this.entries.getLast().id().session() < id.session()) {
				this.entries.clear();
			}
			ProposalId last = this.entries.isEmpty() ? admitted.of(id.pid()) : this.entries.getLast().id();
			if (id.seq() == ((last != null && last.session() == id.session()) ? last.seq() + 1 : 1)) {
				this.entries.add(entry);
			}
		}
	}

	/** Drops the proposals that are in the log, or that it would never admit. */
	void settle(SessionTable admitted) {
		while (!this.entries.isEmpty() && (admitted.covers(this.entries.getFirst().id())
				|| isOutdated(this.entries.getFirst().id(), admitted))) {
			this.entries.removeFirst();
		}
	}

	/**
	 * Returns whether a proposal needs a later session, usually because the table has
	 * forgotten its node after many others have started.
	 */
	static boolean isOutdated(ProposalId id, SessionTable admitted) {
		return id.session() < firstSession(id.pid(), admitted);
	}

	static long firstSession(NodeId node, SessionTable admitted) {
		ProposalId last = admitted.of(node);
		return (last != null) ? last.session() : admitted.firstSessionOfOthers();
	}

	/** Drops all proposals if the first one is too large, and returns that. */
	@Nullable Entry dropIfAbove(int payloadBytes) {
		Entry first = this.entries.peekFirst();
		if (first == null || first.size() - Entry.OVERHEAD <= payloadBytes) {
			return null;
		}
		this.entries.clear();
		return first;
	}

	/** Returns the first proposals, as many as fit into a batch. */
	List<Entry> batch() {
		return first(this.entries);
	}

	/** Returns the first entries up to the size of a piece, and at least one. */
	static List<Entry> first(Iterable<Entry> entries) {
		List<Entry> first = new ArrayList<>();
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += entry.size();
			if (bytes > SharedStorage.PIECE_BYTES && !first.isEmpty()) {
				break;
			}
			first.add(entry);
		}
		return first;
	}

}
