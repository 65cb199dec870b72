package io.omnipaxos.core.internal.compaction;

import java.util.LinkedHashSet;
import java.util.Set;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.CompactionException.Reason;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.internal.delivery.Delivery;
import io.omnipaxos.core.internal.log.CompactedPrefix;
import io.omnipaxos.core.internal.log.SnapshotTransfers;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replication.Leading;
import io.omnipaxos.core.internal.replication.RoleState;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage;
import io.omnipaxos.core.message.CompactionMessage.TakeSnapshot;
import io.omnipaxos.core.message.CompactionMessage.TrimLog;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Trims and snapshots the log on request, one compaction at a time. It first has the
 * entries read and folded ({@link CompactionTask}) and then writes the result
 * ({@link CompactionJob}). It waits for nodes that are fetching the snapshot to be
 * replaced ({@link SnapshotTransfers}), and never drops a stop-sign at the end of the
 * log.
 * <p>
 * Source: {@code trim} and {@code snapshot} of the Rust library, where a trim takes its
 * minimum over pids instead of nodes.
 */
public final class Compactor {

	private static final long NOTHING = -1;

	private final LocalReplica local;

	private final Delivery delivery;

	private final boolean takesSnapshots;

	private final @Nullable ReadingHere here;

	private final Renewal renewal;

	/** First index whose entries the owner still needs. */
	private long keptFrom = Long.MAX_VALUE;

	/**
	 * Index to which this node's owner, or a leader, wants the log trimmed. If a higher
	 * one is requested before it is reached, both are completed together.
	 */
	private long wantedTrim = NOTHING;

	/** Index for which this node's owner has requested a snapshot. */
	private long wantedSnapshot = NOTHING;

	/**
	 * Index for which another node has requested a snapshot. This node may not have
	 * decided it yet.
	 */
	private long orderedSnapshot = NOTHING;

	/** Task that is being carried out, or whose result is not in the log yet. */
	private @Nullable CompactionTask task;

	/** Writes the result of the task. */
	private @Nullable CompactionJob job;

	/** Total size of appended entries at the last step. */
	private long appendedAtLastStep;

	/**
	 * Trim order that this node, as the leader, will send to all nodes once its own log
	 * is trimmed.
	 */
	private @Nullable TrimLog order;

	/**
	 * Creates a compactor.
	 * @param local this node
	 * @param delivery entries that were delivered to the owner
	 * @param takesSnapshots whether entries can be folded into snapshots, not only
	 * dropped
	 * @param here carries out the tasks on this thread, or {@code null} if the owner does
	 * that
	 */
	public Compactor(LocalReplica local, Delivery delivery, boolean takesSnapshots, @Nullable ReadingHere here) {
		this.local = local;
		this.delivery = delivery;
		this.takesSnapshots = takesSnapshots;
		this.here = here;
		this.renewal = new Renewal(local, delivery, () -> this.keptFrom);
	}

	/**
	 * Trims the logs of all nodes, as their leader. Returns the index to which they will
	 * be trimmed.
	 */
	public long trim(@Nullable Long index, RoleState role) {
		if (!(role instanceof Leading leading)) {
			throw new CompactionException(Reason.NOT_LEADER,
					"Only the leader in its Accept phase can trim, and this node is not: " + role.role());
		}
		long limit = Math.min(leading.durablyDecidedEverywhere(), compactable());
		long until = (index != null) ? index : asFarAsMayBe(limit);
		checkCompactable(until);
		if (index != null && until > limit && !isTrimmed(until, leading.ballot())) {
			throw new CompactionException(Reason.NOT_DECIDED_EVERYWHERE,
					"Can't trim up to %s: only entries below %s are durably decided on every node".formatted(until,
							limit));
		}
		this.wantedTrim = Math.max(this.wantedTrim, until);
		if (until <= limit) {
			this.order = new TrimLog(leading.ballot(), Math.max(until, ordered(leading.ballot())));
		}
		else if (limit >= ordered(leading.ballot())) {
			// This node needs no trim, because it has a snapshot that reaches further.
			this.order = new TrimLog(leading.ballot(), limit);
			this.local.outbox().whenWritten(() -> orderTrim(limit));
		}
		begin();
		return until;
	}

	/**
	 * Returns whether the log was trimmed up to an index on every node. A snapshot may be
	 * of this node alone.
	 */
	private boolean isTrimmed(long index, Ballot ballot) {
		CompactedPrefix compacted = this.local.log().compacted();
		return index <= ordered(ballot) || (index == compacted.index() && compacted.snapshot() == null);
	}

	private long ordered(Ballot ballot) {
		return (this.order != null && this.order.ballot().equals(ballot)) ? this.order.index() : NOTHING;
	}

	/**
	 * Handles the trim of this node's own log. If it is still the leader, it orders the
	 * other nodes to trim theirs.
	 */
	private void orderTrim(long index) {
		Ballot ballot = this.local.log().promise();
		if (index > 0 && index <= ordered(ballot)) {
			toAll(new TrimLog(ballot, index));
		}
	}

	/**
	 * Takes a snapshot on this node, and on the others unless {@code localOnly}. Returns
	 * the index that it will cover.
	 */
	public long snapshot(@Nullable Long index, boolean localOnly) {
		if (!this.takesSnapshots) {
			throw new CompactionException(Reason.NO_SNAPSHOTTER, "The log has no snapshotter");
		}
		long limit = Math.min(this.local.log().durablyDecided(), compactable());
		long until = (index != null) ? index : asFarAsMayBe(limit);
		checkCompactable(until);
		if (until > limit && until > this.local.log().compacted().index()) {
			throw new CompactionException(Reason.UNDECIDED,
					"This node can only take a snapshot of the entries below %s, not of those below %s".formatted(limit,
							until));
		}
		this.wantedSnapshot = Math.max(this.wantedSnapshot, until);
		begin();
		if (!localOnly && until > 0) {
			toAll(new TakeSnapshot(until));
		}
		return until;
	}

	/** Includes learners, which keep as much of the log as the other nodes. */
	private void toAll(CompactionMessage order) {
		Set<NodeId> all = new LinkedHashSet<>(this.local.peers());
		all.addAll(this.local.learners().pids());
		all.forEach((node) -> this.local.outbox().send(node, order));
	}

	/**
	 * Keeps all entries from an index on, whichever node requests a compaction, until the
	 * next call.
	 */
	public void keepFrom(long index) {
		this.keptFrom = index;
		begin();
	}

	private long asFarAsMayBe(long limit) {
		return Math.max(Math.min(limit, this.keptFrom), this.local.log().compacted().index());
	}

	public void onTrimLog(TrimLog order) {
		if (order.index() <= compactable()) {
			this.wantedTrim = Math.max(this.wantedTrim, order.index());
			begin();
		}
	}

	public void onTakeSnapshot(TakeSnapshot order) {
		if (this.takesSnapshots) {
			this.orderedSnapshot = Math.max(this.orderedSnapshot, order.index());
			begin();
		}
	}

	/** Returns whether a compaction is pending or running. */
	public boolean hasWork() {
		return this.renewal.isUnderWay() || this.task != null || this.wantedTrim != NOTHING
				|| this.wantedSnapshot != NOTHING || this.orderedSnapshot != NOTHING;
	}

	/** Handles a tick: writes one piece of the running compaction. */
	public void tick() {
		endRenewal();
		begin();
		step();
	}

	/**
	 * Writes an additional piece if the log has grown by half the size of a piece since
	 * the last one. So compaction is twice as fast as the log grows, even if ticks are
	 * too rare for that.
	 */
	public void keepUp() {
		long grown = this.local.log().appendedBytes() - this.appendedAtLastStep;
		if (grown >= this.local.limits().maxPieceBytes() / 2) {
			step();
		}
	}

	private void begin() {
		if (this.task != null) {
			return;
		}
		this.wantedTrim = dueOrDone(this.wantedTrim, false);
		this.wantedSnapshot = dueOrDone(this.wantedSnapshot, true);
		this.orderedSnapshot = dueOrDone(this.orderedSnapshot, true);
		if (this.local.log().isCompactionUnwritten()) {
			return;
		}
		if (isReady(this.wantedTrim)) {
			begin(this.wantedTrim, true);
		}
		else if (isReady(this.wantedSnapshot)) {
			begin(this.wantedSnapshot, false);
		}
		else if (isReady(this.orderedSnapshot)) {
			begin(this.orderedSnapshot, false);
		}
	}

	/**
	 * Whether the entries below an index may be compacted: they have to be delivered, and
	 * the owner must not need them any more.
	 */
	private boolean isReady(long wanted) {
		long limit = Math.min(this.delivery.delivered(), compactable());
		return wanted != NOTHING && wanted <= Math.min(limit, this.keptFrom);
	}

	private void begin(long index, boolean trim) {
		if (isHeldUp()) {
			return;
		}
		CompactionTask next = new CompactionTask(Beginning.of(this.local.log()), index, trim);
		this.task = next;
		if (this.here != null) {
			this.here.work(next);
			made(next);
		}
		else {
			this.local.outbox().ask(next);
		}
	}

	/**
	 * Handles a finished or failed task. If a peer's snapshot has replaced the beginning
	 * of the log meanwhile, the result is discarded, and the compaction starts again if
	 * it is still needed.
	 */
	public void made(SnapshotTask done) {
		CompactionTask current = this.task;
		if (current == null || done != current || this.job != null) {
			throw new IllegalArgumentException("This task was not requested, or its result was already received");
		}
		Throwable failure = current.failure();
		if (failure != null) {
			fail(current, failure);
			return;
		}
		CompactionJob next = current.job(this.local);
		if (next == null) {
			end(current);
			begin();
			return;
		}
		this.job = next;
		step();
	}

	private void end(CompactionTask current) {
		this.task = null;
		this.job = null;
		current.end();
	}

	/**
	 * Whether the compaction has to wait for another node that is fetching the present
	 * snapshot.
	 */
	private boolean isHeldUp() {
		return this.local.log().compacted().transfers().mustBeAwaited();
	}

	/**
	 * Replaces this node's own snapshot by that of another node. Returns the index that
	 * it has to cover.
	 * @throws CompactionException if no entry follows the present snapshot
	 */
	public long renew(NodeId from) {
		return this.renewal.begin(from);
	}

	/**
	 * Adds a piece of the snapshot that replaces this node's own. Returns whether it was
	 * such a piece.
	 */
	public boolean onSnapshotPiece(NodeId from, SnapshotPiece piece) {
		boolean taken = this.renewal.take(from, piece);
		endRenewal();
		return taken;
	}

	/** Handles a resend timeout. */
	public void resend() {
		this.renewal.resend();
	}

	/** Cancels the running job: it is based on a beginning that the log no longer has. */
	private void endRenewal() {
		if (this.renewal.isDone()) {
			if (this.task != null && this.job != null) {
				end(this.task);
			}
			this.renewal.end(true);
		}
	}

	/**
	 * Writes one piece, unless a snapshot is being received: only one snapshot can be
	 * staged.
	 */
	private void step() {
		CompactionJob current = this.job;
		if (current == null || this.local.log().incomingSnapshot() != null || this.renewal.isComingIn()) {
			return;
		}
		if (!isDone(current)) {
			if (isHeldUp() || current.index() > this.keptFrom) {
				return;
			}
			if (current instanceof SnapshotWriting writing && !fits(writing)) {
				return;
			}
			this.appendedAtLastStep = this.local.log().appendedBytes();
			current.step();
		}
		if (isDone(current)) {
			finish(current);
		}
	}

	/** Cancels a snapshot if the disk has no space for it, or has run out of space. */
	private boolean fits(SnapshotWriting writing) {
		long left = writing.left();
		if (this.task == null || this.local.log().hasRoomForSnapshot(left)) {
			return true;
		}
		writing.giveUp();
		fail(this.task, new IllegalStateException("There is no space for the %s bytes of a snapshot".formatted(left)));
		return false;
	}

	/**
	 * Reports a reached index at once, even if a higher one was requested meanwhile.
	 */
	private void finish(CompactionJob done) {
		boolean snapshot = done instanceof SnapshotWriting;
		if (this.task != null) {
			end(this.task);
		}
		long wanted = snapshot ? Math.max(this.wantedSnapshot, this.orderedSnapshot) : this.wantedTrim;
		if (done.index() < wanted) {
			tell(done.index(), snapshot);
		}
		begin();
	}

	private boolean isDone(CompactionJob current) {
		return current.index() <= this.local.log().compacted().index();
	}

	/**
	 * Returns the requested index if it still has to be compacted. Otherwise reports it
	 * as done and returns nothing.
	 */
	private long dueOrDone(long wanted, boolean snapshot) {
		if (wanted == NOTHING || wanted > this.local.log().compacted().index()) {
			return wanted;
		}
		tell(wanted, snapshot);
		return NOTHING;
	}

	private void tell(long index, boolean snapshot) {
		this.local.outbox().whenWritten(() -> {
			this.local.outbox().notify(new Notice.Compacted(index, snapshot));
			if (!snapshot) {
				orderTrim(index);
			}
		});
	}

	/**
	 * Handles a failed task. If only the log could not be read, the next tick tries
	 * again.
	 */
	private void fail(CompactionTask failed, Throwable reason) {
		end(failed);
		if (!failed.isTrim() && !(reason instanceof StorageUnavailableException)) {
			this.wantedSnapshot = NOTHING;
			this.orderedSnapshot = NOTHING;
			this.local.log().compacted().transfers().awaitNoMore();
			this.local.outbox().notify(new Notice.CompactionFailed(failed.index(), reason));
		}
	}

	private long compactable() {
		return this.local.log().decidedPrefix().compactable();
	}

	private void checkCompactable(long index) {
		long compacted = this.local.log().compacted().index();
		if (index < compacted) {
			throw new CompactionException(Reason.ALREADY_COMPACTED,
					"The log is already compacted up to %s, beyond the requested index %s".formatted(compacted, index));
		}
		long decided = this.local.log().decided();
		if (index >= decided && compactable() < decided) {
			throw new CompactionException(Reason.STOP_SIGN,
					"Can't compact up to %s: the stop-sign at %s has to stay until a later entry is decided"
						.formatted(index, decided - 1));
		}
	}

}
