package io.omnipaxos.core.internal.compaction;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.LogSource;

/**
 * Finds the session table at an index. It searches backwards from there, and only for
 * nodes that have proposed something since the last compaction. So it usually reads few
 * entries, however long the log is.
 *
 * @param beginning state of the log when the compaction started
 * @param source source of the entries
 */
record SessionSearch(Beginning beginning, LogSource source) {

	/** Small, as each entry may be as large as a whole piece. */
	private static final int FIRST_STRETCH = 1 << 3;

	private static final long PIECE_BYTES = 1 << 20;

	/**
	 * Returns the table at an index. All entries decided since the compaction started are
	 * read, because they may contain the first proposals of some nodes.
	 */
	SessionTable at(long index) {
		long known = Math.min(index, this.beginning.decided());
		return before(known).with(SessionTable.of(lastProposals(known, index).values()));
	}

	private SessionTable before(long index) {
		SessionTable found = this.beginning.sessions();
		Set<NodeId> sought = new HashSet<>();
		for (ProposalId last : this.beginning.latest().last()) {
			if (!last.equals(found.of(last.pid()))) {
				sought.add(last.pid());
			}
		}
		long end = index;
		for (long length = FIRST_STRETCH; !sought.isEmpty() && end > this.beginning.index(); length *= 2) {
			long start = Math.max(this.beginning.index(), end - length);
			Map<NodeId, ProposalId> stretch = lastProposals(start, end);
			stretch.keySet().retainAll(sought);
			sought.removeAll(stretch.keySet());
			found = found.with(SessionTable.of(stretch.values()));
			end = start;
		}
		return found;
	}

	private Map<NodeId, ProposalId> lastProposals(long from, long to) {
		Map<NodeId, ProposalId> last = new HashMap<>();
		long cursor = from;
		while (cursor < to) {
			List<Entry> entries = MissingException.check(cursor, this.source.entries(cursor, to, PIECE_BYTES));
			entries.forEach((entry) -> last.put(entry.id().pid(), entry.id()));
			cursor += entries.size();
		}
		return last;
	}

}
