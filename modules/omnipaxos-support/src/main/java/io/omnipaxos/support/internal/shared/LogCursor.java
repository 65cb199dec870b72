package io.omnipaxos.support.internal.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/**
 * Turns batches into the entries of a log. Like a leader, it admits only the next
 * proposal of each session, so a batch that is repeated or late has no effect. Not
 * thread-safe.
 * <p>
 * A shared log never changes its members: each stop-sign becomes one without effect.
 */
public final class LogCursor {

	private static final Membership UNCHANGED = new Membership(SharedStorage.CONFIGURATION, Map.of(), Map.of(), true);

	private Anchor anchor;

	private long nextMark;

	private SessionTable sessions;

	private long index;

	private long identity;

	/** Creates a cursor after the published snapshot, or at the origin. */
	public LogCursor(SharedLog log) {
		SharedSnapshot snapshot = log.snapshot();
		this.anchor = (snapshot != null) ? snapshot.anchor() : Anchor.origin(log.id());
		this.nextMark = (snapshot != null) ? snapshot.nextMark() : 0;
		this.sessions = (snapshot != null) ? snapshot.sessions() : SessionTable.EMPTY;
		this.index = (snapshot != null) ? snapshot.index() : 0;
		this.identity = (snapshot != null) ? snapshot.identity() : 0;
	}

	public Anchor anchor() {
		return this.anchor;
	}

	/** Returns the mark of the next batch if this cursor may be inside it, or zero. */
	public long nextMark() {
		return this.nextMark;
	}

	/**
	 * Returns whether a page that was read for the anchor has all that was read before.
	 */
	public boolean isIn(Page page) {
		return this.anchor.isIn(page) && (this.nextMark == 0
				|| page.batches().stream().anyMatch((batch) -> isNext(batch) && batch.mark() == this.nextMark));
	}

	public SessionTable sessions() {
		return this.sessions;
	}

	/** Returns the index of the next entry. */
	public long index() {
		return this.index;
	}

	/** Returns the identity of the log, or zero while it is empty. */
	public long identity() {
		return this.identity;
	}

	/** Returns whether a batch directly follows the anchor. */
	public boolean isNext(Batch batch) {
		return batch.position() == this.anchor.position() + 1;
	}

	/**
	 * Moves past a batch.
	 * @param batch the {@linkplain #isNext next} batch, from a page that
	 * {@linkplain #isIn has what was read}
	 * @return the admitted entries
	 */
	public List<Entry> take(Batch batch) {
		if (!isNext(batch)) {
			throw new IllegalArgumentException(
					"Batch %s does not follow %s".formatted(batch.position(), this.anchor.position()));
		}
		List<Entry> admitted = admit(batch.entries());
		if (this.index == 0 && !admitted.isEmpty()) {
			this.identity = Lineage.identityOf(admitted.get(0));
		}
		this.index += admitted.size();
		this.anchor = this.anchor.with(batch);
		this.nextMark = 0;
		return admitted;
	}

	/** Changes the table once for each run of a node's entries, as that copies it. */
	private List<Entry> admit(List<Entry> entries) {
		List<Entry> admitted = new ArrayList<>(entries.size());
		ProposalId last = null;
		for (Entry entry : entries) {
			ProposalId id = entry.id();
			if (last != null && !last.pid().equals(id.pid())) {
				this.sessions = this.sessions.with(last);
				last = null;
			}
			if (follows(entry, (last != null) ? last : this.sessions.of(id.pid()))) {
				last = id;
				admitted.add((entry instanceof Entry.StopSign sign) ? new Entry.StopSign(id, UNCHANGED, sign.metadata())
						: entry);
			}
		}
		if (last != null) {
			this.sessions = this.sessions.with(last);
		}
		return admitted;
	}

	/**
	 * A log that was moved here may have stop-signs that no leader has admitted, with any
	 * number: that of a fork, or the one with which an added log begins.
	 */
	private boolean follows(Entry entry, @Nullable ProposalId last) {
		ProposalId id = entry.id();
		if (last == null) {
			return (id.seq() == 1 || entry instanceof Entry.StopSign)
					&& id.session() >= this.sessions.firstSessionOfOthers();
		}
		return (id.session() > last.session()) ? id.seq() == 1
				: id.session() == last.session() && id.seq() == last.seq() + 1;
	}

}
