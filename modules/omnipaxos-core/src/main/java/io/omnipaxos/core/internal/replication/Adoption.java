package io.omnipaxos.core.internal.replication;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.internal.catchup.Fetcher;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.PrepareMessage.FetchUndecided;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;

/**
 * Fetches the log that a new leader has to adopt. The decided part is fetched first and
 * written piece by piece. The undecided entries are kept separately until all have
 * arrived, and are then added to the log in one write: a part of them would look like the
 * most up-to-date log to the next leader.
 */
final class Adoption {

	private final LocalReplica local;

	private final Ballot ballot;

	private final NodeId source;

	private final LogPosition of;

	private final List<Entry> aside = new ArrayList<>();

	/**
	 * Index of the first separately kept entry, or -1 while the decided part is
	 * incomplete.
	 */
	private long start = -1;

	private long bytes;

	private int silence;

	private long seenPieces;

	Adoption(LocalReplica local, Ballot ballot, NodeId source, LogPosition of) {
		this.local = local;
		this.ballot = ballot;
		this.source = source;
		this.of = of;
	}

	NodeId source() {
		return this.source;
	}

	LogPosition of() {
		return this.of;
	}

	/** Requests the next piece, or starts to fetch the decided part. */
	void proceed(Fetcher fetcher) {
		ReplicaLog log = this.local.log();
		if (log.decided() < this.of.decidedIndex()) {
			fetcher.fetchFrom(this.source, this.of.decidedIndex());
			return;
		}
		if (this.start < 0 || this.start > log.accepted()) {
			begin(log);
		}
		if (!isWhole()) {
			this.local.outbox().send(this.source, new FetchUndecided(this.ballot, this.of, next()));
		}
	}

	/**
	 * Whether the decided part is being fetched. The fetcher then repeats requests
	 * itself, and may use other nodes that have it.
	 */
	boolean waitsFor(Fetcher fetcher) {
		return fetcher.isFetching() && this.local.log().decided() < this.of.decidedIndex();
	}

	private void begin(ReplicaLog log) {
		boolean sameRound = log.acceptedRound().equals(this.of.acceptedRound());
		this.start = sameRound ? log.accepted() : log.decided();
		this.aside.clear();
		this.bytes = 0;
	}

	/** Adds a piece if it is the next one. */
	boolean take(NodeId from, UndecidedPiece piece) {
		boolean isNext = from.equals(this.source) && piece.of().equals(this.of) && this.start >= 0
				&& piece.from() == next() && !piece.entries().isEmpty();
		if (!isNext) {
			return false;
		}
		this.aside.addAll(piece.entries());
		this.bytes += Entry.sizeOf(piece.entries());
		this.silence = 0;
		return true;
	}

	boolean isWhole() {
		return this.start >= 0 && next() >= this.of.acceptedIndex();
	}

	/** Whether the source has sent more entries than any leader admits to its log. */
	boolean isExcessive() {
		return next() > this.of.acceptedIndex() || this.bytes > this.local.limits().maxMessageBytes();
	}

	/** Replaces this node's log by the source's, in a single write. */
	void adopt() {
		ReplicaLog log = this.local.log();
		long from = Math.max(this.start, log.decided());
		int decidedMeanwhile = (int) Math.min(from - this.start, this.aside.size());
		log.replaceFrom(from, this.aside.subList(decidedMeanwhile, this.aside.size()));
	}

	/**
	 * Handles a resend timeout. Returns the number of consecutive ones in which nothing
	 * has arrived.
	 * @param pieces number of pieces of decided entries or snapshots received so far
	 */
	int silence(long pieces) {
		this.silence = (pieces > this.seenPieces) ? 0 : this.silence + 1;
		this.seenPieces = pieces;
		return this.silence;
	}

	private long next() {
		return this.start + this.aside.size();
	}

}
