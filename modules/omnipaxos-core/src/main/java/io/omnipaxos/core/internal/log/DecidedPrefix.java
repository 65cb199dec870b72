package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * The decided part of the log: its length, and what has to be known of its entries after
 * they were compacted. Also counts the bytes of the undecided part.
 */
public final class DecidedPrefix {

	private final BallotRecord ballots;

	/** Number of decided entries. Never decreases. */
	private long index;

	/** Last proposal of each node below the index. */
	private SessionTable sessions;

	/** Size of the entries at or above the index. */
	private long undecidedBytes;

	/** The last decided entry if it is a stop-sign, otherwise {@code null}. */
	private Entry.@Nullable StopSign stopSign;

	private Lineage lineage;

	DecidedPrefix(StoredState stored, BallotRecord ballots) {
		this.ballots = ballots;
		this.index = stored.decidedIndex();
		this.sessions = stored.decidedSessions();
		this.lineage = stored.lineage();
	}

	long index() {
		return this.index;
	}

	SessionTable sessions() {
		return this.sessions;
	}

	/** Returns the identity of the log, and the configuration that it has reached. */
	Lineage lineage() {
		return this.lineage;
	}

	/** Takes over the identity of the log from a node that has the same log. */
	void isPartOf(long log) {
		this.lineage = this.lineage.withLog(log);
	}

	/** Sets the members with which an empty log begins. */
	public void beginWith(Membership members) {
		Invariant.check(this.index == 0, "A log with %s decided entries can't begin with other members", this.index);
		this.lineage = new Lineage(this.lineage.log(), members, 0);
	}

	/** Handles that the entries below an index were compacted. */
	void compacted(long to) {
		this.lineage = this.lineage.compacted(to);
	}

	long undecidedBytes() {
		return this.undecidedBytes;
	}

	/** Returns the stop-sign at the end of the prefix, or {@code null}. */
	Entry.@Nullable StopSign stopSign() {
		return this.stopSign;
	}

	/**
	 * Returns the first index that has to be kept: a stop-sign stays until a later entry
	 * is decided.
	 */
	public long compactable() {
		return (this.stopSign != null) ? this.index - 1 : this.index;
	}

	void appended(Entry entry) {
		this.undecidedBytes += entry.size();
	}

	void removed(long bytes) {
		this.undecidedBytes -= bytes;
	}

	/**
	 * Extends the prefix up to {@code to}. Iterates backwards, because only the last
	 * entry of each node counts, and usually all are of the same node.
	 */
	void growTo(long to, EntryWindow log) {
		if (to <= this.index) {
			return;
		}
		if (this.index == 0) {
			isPartOf(Lineage.identityOf(log.get(0)));
		}
		Entry end = log.get(to - 1);
		ProposalId last = end.id();
		SessionTable others = SessionTable.EMPTY;
		long firstStopSign = to;
		for (long i = to - 1; i >= this.index; i--) {
			Entry entry = log.get(i);
			ProposalId id = entry.id();
			if (!id.pid().equals(last.pid()) && others.of(id.pid()) == null) {
				others = others.with(id);
			}
			this.undecidedBytes -= entry.size();
			if (entry instanceof Entry.StopSign) {
				firstStopSign = i;
			}
		}
		goThroughStopSigns(firstStopSign, to, log);
		this.sessions = this.sessions.with(others).with(last);
		this.index = to;
		this.stopSign = (end instanceof Entry.StopSign sign) ? sign : null;
	}

	/**
	 * Handles the stop-signs in order. A node that fetches the log may receive several at
	 * once, and has to remember each configuration for nodes that are still in it.
	 */
	private void goThroughStopSigns(long from, long to, EntryWindow log) {
		for (long i = from; i < to; i++) {
			if (log.get(i) instanceof Entry.StopSign sign) {
				this.lineage = this.lineage.with(sign, i, this.ballots.configuration(), this.ballots.promise());
			}
		}
	}

	/**
	 * Moves the prefix to the end of a snapshot. Its session table contains all nodes of
	 * the previous one.
	 */
	void jumpTo(long to, SessionTable sessionsThere, Lineage lineageThere, EntryWindow log) {
		this.index = to;
		this.lineage = this.lineage.with(lineageThere);
		this.stopSign = (to > log.start() && log.get(to - 1) instanceof Entry.StopSign sign) ? sign : null;
		if (this.stopSign != null) {
			this.lineage = this.lineage.with(this.stopSign, to - 1, this.ballots.configuration(),
					this.ballots.promise());
		}
		this.sessions = this.sessions.with(sessionsThere);
		this.undecidedBytes = 0;
		for (long i = to; i < log.end(); i++) {
			this.undecidedBytes += log.get(i).size();
		}
	}

}
