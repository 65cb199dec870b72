package io.omnipaxos.node.internal.shared;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/**
 * One log between the shared storage and this instance's replica: decides what to append,
 * and passes on what was read. For the thread of the {@link LogLoop}, unless noted
 * otherwise.
 */
final class LogFeed {

	private static final Logger logger = LoggerFactory.getLogger(LogFeed.class);

	/** The storage leads permanently, so there is only one ballot. */
	static final Ballot BALLOT = new Ballot(1, 1, 0, SharedStorage.VOTER);

	/** Bytes that are read ahead of the replica. */
	private static final long READ_AHEAD_BYTES = 4L << 20;

	/** Age at which a gap is more likely a failed append than a slow one. */
	private static final long FILL_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final String name;

	private final long id;

	private final Consumer<Message> replica;

	/** Whether other instances than their writer may wait for one of some entries. */
	private final Predicate<List<Entry>> awaited;

	private final PendingProposals proposals = new PendingProposals();

	/** The entries before the cursor that the replica has not confirmed. */
	private final Deque<Entry> undelivered = new ArrayDeque<>();

	/**
	 * For the snapshots that the replica will take, by the first index that has them. A
	 * batch without admitted entries adds none, so an index has one anchor in a history.
	 */
	private final NavigableMap<Long, Place> anchors = new TreeMap<>();

	private long undeliveredBytes;

	private LogCursor cursor;

	/** The snapshot that the replica needs before any entry. */
	private @Nullable SharedSnapshot loading;

	/**
	 * The replica would only ask after a heartbeat, and gets none before it has the log.
	 */
	private @Nullable FetchDecided fetch = new FetchDecided(0, null, 0);

	private @Nullable BarrierRequest barrier;

	/** Whether the log was read to its end or to a gap, after the last append. */
	private boolean current;

	/** Mark of the last batch with entries that this instance has sent. */
	private long ownMark;

	/**
	 * Whether that batch is stored after a gap, where the next one could overtake it, or
	 * no position after the gap is free.
	 */
	private boolean ownAfterGap;

	/** Whether that batch was written while another one was. */
	private boolean overlapped;

	private @Nullable Gap gap;

	private volatile long length = -1;

	private volatile long firstLength = -1;

	LogFeed(SharedLog log, Consumer<Message> replica, Predicate<List<Entry>> awaited) {
		this.name = log.name();
		this.id = log.id();
		this.replica = replica;
		this.awaited = awaited;
		this.cursor = new LogCursor(log);
		this.loading = log.snapshot();
		rememberAnchor();
	}

	long id() {
		return this.id;
	}

	String name() {
		return this.name;
	}

	/**
	 * Returns the length of the log when it was last read to its end, or -1 before. May
	 * be called by any thread.
	 */
	long length() {
		return this.length;
	}

	/** Returns the first known {@link #length()}. May be called by any thread. */
	long firstLength() {
		return this.firstLength;
	}

	Anchor anchor() {
		return this.cursor.anchor();
	}

	/**
	 * Returns whether a page that was read for the anchor has all that was read before.
	 */
	boolean isIn(Page page) {
		return this.cursor.isIn(page);
	}

	private void rememberAnchor() {
		this.anchors.put(this.cursor.index(), new Place(anchor(), this.cursor.nextMark()));
	}

	/** Takes a request of the replica. */
	void take(Message request) {
		if (request instanceof Propose propose && !propose.entries().isEmpty()) {
			take(propose.entries());
		}
		else if (request instanceof BarrierRequest latest) {
			this.barrier = latest;
		}
		else if (request instanceof FetchDecided latest) {
			this.fetch = latest;
			if (this.loading != null && latest.from() >= this.loading.index()) {
				this.loading = null;
			}
			while (!this.undelivered.isEmpty() && firstUndelivered() < latest.from()) {
				this.undeliveredBytes -= this.undelivered.removeFirst().size();
			}
		}
	}

	private void take(List<Entry> entries) {
		ProposalId first = entries.get(0).id();
		SessionTable admitted = this.cursor.sessions();
		if (PendingProposals.isOutdated(first, admitted)) {
			// With the oldest session that is allowed, it would be forgotten again at
			// once.
			long session = Math.max(PendingProposals.firstSession(first.pid(), admitted), System.currentTimeMillis());
			this.replica.accept(new Expect(session, 1));
		}
		else {
			this.proposals.add(entries, admitted);
		}
	}

	private long firstUndelivered() {
		return this.cursor.index() - this.undelivered.size();
	}

	boolean hasProposals() {
		return !this.proposals.isEmpty();
	}

	/** Returns whether {@link #nextAppend} has proposals. */
	boolean wantsAppend() {
		return this.current && canRead() && hasProposals() && !this.ownAfterGap;
	}

	/**
	 * Returns the batch to append now: proposals, none to fill a gap, or {@code null}.
	 */
	@Nullable Append nextAppend(EntryLimit limit, long now) {
		giveUpAbove(limit);
		Gap open = this.gap;
		boolean fills = open != null && this.current && canRead() && now - open.fillAt() >= 0;
		if (!wantsAppend() && !fills) {
			return null;
		}
		long mark = ThreadLocalRandom.current().nextLong(1, Anchor.MAX_MARK);
		List<Entry> entries = wantsAppend() ? this.proposals.batch() : List.of();
		if (!entries.isEmpty()) {
			this.ownMark = mark;
		}
		if (open != null) {
			this.gap = new Gap(open.position(), open.since(), now + Math.max(FILL_AFTER_NANOS, now - open.since()));
		}
		this.current = false;
		return new Append(this.cursor.anchor(), mark, entries);
	}

	/**
	 * The limit has fallen since a proposal was made. A session can't skip one, so the
	 * replica has to begin another, which fails all its pending proposals.
	 */
	private void giveUpAbove(EntryLimit limit) {
		Entry large = this.proposals.dropIfAbove(limit.bytes());
		if (large != null) {
			logger.error("Log {}: the pending appends of this instance fail with an unknown outcome. {}", this.name,
					limit.refusal(large.size() - Entry.OVERHEAD));
			this.replica.accept(new Expect(large.id().session() + 1, 1));
		}
	}

	/** Returns whether the last append was written while another one was. */
	boolean isContended() {
		return this.overlapped;
	}

	boolean canRead() {
		return this.loading == null && this.undeliveredBytes < READ_AHEAD_BYTES;
	}

	/** Returns whether a read should not wait for the next poll. */
	boolean wantsRead() {
		return canRead() && (!this.current || this.barrier != null);
	}

	/**
	 * Returns whether an append of this instance only waits for the commit of another.
	 */
	boolean isAfterGap() {
		return this.ownAfterGap && canRead();
	}

	/** Returns for how many nanoseconds the next position has been missing. */
	long gapAge(long now) {
		return (this.gap != null && canRead()) ? now - this.gap.since() : 0;
	}

	/**
	 * Takes a page that has the anchor, and was read after all requests that were taken.
	 */
	News take(Page page, long now) {
		boolean own = false;
		int foreign = 0;
		boolean missing = false;
		this.ownAfterGap = false;
		for (Batch batch : page.batches()) {
			if (batch.mark() == this.ownMark) {
				this.overlapped = batch.position() > batch.previous() + 1;
			}
			if (this.cursor.isNext(batch)) {
				if (this.awaited.test(batch.entries())) {
					own |= batch.mark() == this.ownMark;
					foreign += (batch.mark() != this.ownMark) ? 1 : 0;
				}
				take(batch);
			}
			else if (batch.position() > anchor().position()) {
				missing = true;
				this.ownAfterGap |= batch.mark() == this.ownMark
						|| batch.position() >= anchor().position() + Anchor.WINDOW;
			}
		}
		if (!missing || this.gap == null || this.gap.position() <= anchor().position()) {
			this.gap = missing ? new Gap(anchor().position() + 1, now, now + FILL_AFTER_NANOS) : null;
		}
		this.proposals.settle(this.cursor.sessions());
		// No instance can have confirmed an entry after a gap.
		this.current = missing || !page.more();
		if (this.current) {
			if (this.length < 0) {
				this.firstLength = this.cursor.index();
			}
			this.length = this.cursor.index();
		}
		if (this.current && this.barrier != null) {
			this.replica.accept(new BarrierAnswer(this.barrier.session(), this.barrier.id(), this.cursor.index()));
			this.barrier = null;
		}
		return new News(own, foreign);
	}

	private void take(Batch batch) {
		Place inside = new Place(anchor(), batch.mark());
		long before = this.cursor.index();
		List<Entry> admitted = this.cursor.take(batch);
		if (!admitted.isEmpty()) {
			this.undelivered.addAll(admitted);
			this.undeliveredBytes += Entry.sizeOf(admitted);
			this.anchors.put(before + 1, inside);
			rememberAnchor();
		}
	}

	/**
	 * Continues at the published snapshot, because the anchor or a piece is gone.
	 * @param log the log as the storage has it now
	 * @throws HistoryLostException unless the snapshot has what was read, and more. With
	 * the same index, it would have kept the anchor
	 */
	void skipToSnapshot(@Nullable SharedLog log) {
		SharedSnapshot later = (log != null && log.id() == anchor().log()) ? log.snapshot() : null;
		if (log == null || later == null || later.anchor().position() <= anchor().position()
				|| later.index() <= this.cursor.index() || !later.sessions().mayFollow(this.cursor.sessions())) {
			throw new HistoryLostException(this.name, this.cursor.index());
		}
		this.loading = later;
		this.undelivered.clear();
		this.undeliveredBytes = 0;
		this.cursor = new LogCursor(log);
		this.current = false;
		this.gap = null;
		this.ownAfterGap = false;
		this.proposals.settle(this.cursor.sessions());
		rememberAnchor();
	}

	/**
	 * Answers the replica's open request, if there is anything new.
	 * @return {@code false} if the snapshot that it needs was deleted
	 */
	boolean deliver(SharedStorage storage) {
		FetchDecided open = this.fetch;
		SharedSnapshot snapshot = this.loading;
		if (open != null && snapshot != null) {
			SnapshotId id = new SnapshotId(0, snapshot.index());
			long offset = (id.equals(open.snapshot()) && open.offset() < snapshot.size()) ? open.offset() : 0;
			Payload data = storage.readPiece(snapshot, offset);
			if (data == null) {
				return false;
			}
			// Snapshots with the same index may differ, so each counts as another sender.
			answer(new SnapshotPiece(BALLOT, open.from(), id, snapshot.size(), offset, data, snapshot.sessions(),
					new Lineage(snapshot.identity(), null, 0), snapshot.id()));
		}
		else if (open != null && !this.undelivered.isEmpty() && open.from() == firstUndelivered()) {
			answer(new DecidedPiece(BALLOT, open.from(), PendingProposals.first(this.undelivered),
					this.cursor.index()));
		}
		return true;
	}

	private void answer(Message piece) {
		this.fetch = null;
		this.replica.accept(piece);
	}

	/**
	 * Describes a snapshot of the replica for the storage, and forgets earlier anchors.
	 */
	@Nullable SharedSnapshot describe(LocalLog.Installed installed) {
		StoredSnapshot snapshot = installed.snapshot();
		Map.Entry<Long, Place> covered = this.anchors.floorEntry(snapshot.id().index());
		if (covered == null) {
			return null;
		}
		this.anchors.headMap(covered.getKey()).clear();
		return new SharedSnapshot(LogLoop.drawId(), covered.getValue().anchor(), covered.getValue().nextMark(),
				snapshot.id().index(), snapshot.size(), installed.sessions(), this.cursor.identity());
	}

	/**
	 * The new batches of a page for which instances may wait.
	 *
	 * @param own whether this instance has written one
	 * @param foreign how many others have written
	 */
	record News(boolean own, int foreign) {
	}

	/** An anchor, and the mark of the batch after it, or zero if that was not read. */
	private record Place(Anchor anchor, long nextMark) {
	}

	/** A missing position, when it was first seen, and when to try to fill it. */
	private record Gap(long position, long since, long fillAt) {
	}

}
