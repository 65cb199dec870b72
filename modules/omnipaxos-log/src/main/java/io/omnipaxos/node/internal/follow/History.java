package io.omnipaxos.node.internal.follow;

import java.util.List;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.ReplicaView.Prefix;
import io.omnipaxos.support.internal.copy.Ancestry;
import io.omnipaxos.support.internal.copy.RestoredProposals;
import org.jspecify.annotations.Nullable;

/**
 * Names the places of a log, and recognises them again. A proposal is decided once, and
 * its ID has the time of its node's start. So the proposal before an index tells one
 * history from another.
 *
 * @param view the log on this node
 * @param stored its entries
 */
public record History(ReplicaView view, LogSource stored) {

	private static final long PIECE_BYTES = 64 << 10;

	public History(ReplicaView view) {
		this(view, view.stored());
	}

	/** Returns the text of the position before an index. */
	public String position(long index) {
		long decided = this.view.indexes().decided();
		if (index < 0 || index > decided) {
			throw new IllegalArgumentException(("This node has decided %s entries of log %s, so it has no position at"
					+ " index %s. Use the result of readBarrier() or awaitDecided()")
				.formatted(decided, this.view.log(), index));
		}
		if (index == 0) {
			return "";
		}
		Entry last = entryBefore(index);
		return new Position(index, this.view.lineage().log(),
				(last != null) ? last.id() : Ancestry.standIn(this.view.compacted().sessionsAt(index)))
			.toString();
	}

	/** Returns whether the decided log leads through a position. */
	boolean contains(Position position) {
		if (position.index() > this.view.indexes().decided()) {
			return false;
		}
		return (!Lineage.differ(position.log(), this.view.lineage().log()) && hasProposalOf(position))
				|| wasRestored(position);
	}

	private boolean hasProposalOf(Position position) {
		ProposalId last = position.last();
		Entry found = Ancestry.isStandIn(last) ? null : entryBefore(position.index());
		if (found != null) {
			return found.id().equals(last);
		}
		Prefix prefix = prefixCovering(position.index());
		if (prefix.index() == position.index()) {
			return last.equals(
					Ancestry.isStandIn(last) ? Ancestry.standIn(prefix.sessions()) : prefix.sessions().of(last.pid()));
		}
		// No proof is needed, because the watcher is told that it has missed entries.
		return Ancestry.isStandIn(last) || prefix.sessions().mayFollow(SessionTable.of(List.of(last)));
	}

	/** Returns the prefix up to an index, or the compacted one if that is longer. */
	private Prefix prefixCovering(long index) {
		Prefix prefix = this.view.compacted();
		while (prefix.index() < index) {
			List<Entry> entries = read(prefix.index(), index);
			prefix = entries.isEmpty() ? this.view.compacted() : new Prefix(prefix.index() + entries.size(),
					prefix.sessions().with(SessionTable.of(entries.stream().map(Entry::id).toList())));
		}
		return prefix;
	}

	private boolean wasRestored(Position position) {
		long length = restoredLength();
		Entry end = (position.index() < length) ? entryBefore(length) : null;
		return end != null && Ancestry.in(end).contains(position.last());
	}

	/** Returns the length that the log had after its last restore, or zero. */
	public long restoredLength() {
		LogIndexes indexes = this.view.indexes();
		long length = 0;
		long low = indexes.compacted();
		long high = indexes.decided();
		while (low < high) {
			long middle = (low + high) >>> 1;
			List<Entry> found = this.stored.entries(middle, middle + 1, 1);
			if (found.isEmpty()) {
				low = middle + 1;
			}
			else if (RestoredProposals.contain(found.get(0).id())) {
				low = middle + 1;
				length = low;
			}
			else {
				high = middle;
			}
		}
		// Read last, because it has to cover what was compacted during the search.
		return Math.max(length, RestoredProposals.countIn(this.view.sessions()));
	}

	private @Nullable Entry entryBefore(long index) {
		List<Entry> found = read(index - 1, index);
		return found.isEmpty() ? null : found.get(0);
	}

	/** Returns no entries only if the view shows that the first one is compacted. */
	private List<Entry> read(long from, long to) {
		while (from >= this.view.compacted().index()) {
			if (this.view.isStopped()) {
				throw this.view.stoppedException();
			}
			List<Entry> entries = this.stored.entries(from, to, PIECE_BYTES);
			if (!entries.isEmpty()) {
				return entries;
			}
			Thread.onSpinWait();
		}
		return List.of();
	}

}
