package io.omnipaxos.core.internal.compaction;

import java.util.function.LongSupplier;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.CompactionException.Reason;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.delivery.Delivery;
import io.omnipaxos.core.internal.log.CompactedPrefix;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage.TakeSnapshot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the beginning of the log by a snapshot of another node, although this node
 * lacks no entries. It is for an owner that trusts the state on that node more than its
 * own. The other node is ordered to take a snapshot, and then asked for it until it has
 * been transferred, a piece at a time.
 */
final class Renewal {

	/**
	 * Resend timeouts without a piece after which the transfer fails. Taking a snapshot
	 * may last minutes.
	 */
	private static final int PATIENCE = 300;

	/**
	 * The order is repeated because it may be lost, or the other node may have restarted.
	 */
	private static final int PERIODS_UNTIL_REPEATED = 5;

	private final LocalReplica local;

	private final Delivery delivery;

	/** First index whose entries the owner still needs. */
	private final LongSupplier keptFrom;

	/** Node whose snapshot was requested, or {@code null}. */
	private @Nullable NodeId source;

	/** Number of entries that the snapshot has to cover. */
	private long index;

	/** Snapshot that is being received, if it is known. */
	private @Nullable SnapshotId coming;

	private int silentPeriods;

	Renewal(LocalReplica local, Delivery delivery, LongSupplier keptFrom) {
		this.local = local;
		this.delivery = delivery;
		this.keptFrom = keptFrom;
	}

	/**
	 * Starts a transfer and returns the index that the snapshot has to cover. Cancels the
	 * previous one.
	 */
	long begin(NodeId other) {
		if (other.equals(this.local.self())) {
			throw new IllegalArgumentException("A node can't replace its snapshot by its own");
		}
		if (this.delivery.delivered() <= this.local.log().compacted().index()) {
			throw new CompactionException(Reason.ALREADY_COMPACTED,
					"No entry follows the present snapshot, so there is nothing to renew");
		}
		this.source = other;
		this.coming = null;
		this.silentPeriods = 0;
		this.index = this.delivery.delivered();
		order(other);
		ask(other);
		return this.index;
	}

	boolean isUnderWay() {
		return this.source != null;
	}

	/** Whether a part of a snapshot is staged. Only one snapshot can be staged. */
	boolean isComingIn() {
		return staged() > 0;
	}

	private long staged() {
		NodeId other = this.source;
		SnapshotId id = this.coming;
		return (other != null && id != null) ? this.local.log().compacted().stagedBytes(other, id) : 0;
	}

	/**
	 * Whether the entries below an index may be replaced: they have to be delivered, and
	 * the owner must not need them any more.
	 */
	private boolean mayGo(long to) {
		return to <= Math.min(this.delivery.delivered(), this.keptFrom.getAsLong());
	}

	/**
	 * Adds a piece if it belongs to the requested snapshot. Ignores a snapshot that
	 * covers entries which this node still needs: it is for a node that lags behind, or
	 * is sent again when it can be installed here.
	 * @return whether the piece was added
	 */
	boolean take(NodeId from, SnapshotPiece piece) {
		SnapshotId id = piece.snapshot();
		ReplicaLog log = this.local.log();
		// This node may have installed its own snapshot in the meantime.
		long first = Math.max(this.index, log.compacted().index() + 1);
		if (!from.equals(this.source) || id.index() < first || !mayGo(id.index())) {
			return false;
		}
		log.compacted().givenIn(piece.life(), from);
		long staged = log.compacted().stagedBytes(from, id);
		boolean goesOn = piece.offset() == staged && (staged == 0 || piece.data().size() > 0)
				&& log.hasRoomForSnapshot(piece.size() - staged);
		if (goesOn) {
			this.coming = id;
			this.silentPeriods = 0;
			log.stageSnapshot(from, piece.life(), id, piece.offset(), piece.data());
			if (staged + piece.data().size() == piece.size()) {
				log.installSnapshot(new StoredSnapshot(id, piece.size()), piece.sessions(), piece.lineage());
			}
			else {
				ask(from);
			}
		}
		return true;
	}

	/** Whether the log begins with such a snapshot, whichever way it was installed. */
	boolean isDone() {
		CompactedPrefix compacted = this.local.log().compacted();
		return this.source != null && compacted.index() >= this.index && this.source.equals(compacted.maker());
	}

	/** Ends the transfer, and reports that once everything is on the disk. */
	void end(boolean taken) {
		NodeId other = this.source;
		if (other != null) {
			long reached = taken ? this.local.log().compacted().index() : this.index;
			this.source = null;
			this.coming = null;
			this.local.outbox()
				.whenWritten(() -> this.local.outbox().notify(new Notice.Renewed(other, reached, taken)));
		}
	}

	/** Handles a resend timeout. */
	void resend() {
		NodeId other = this.source;
		if (other == null) {
			return;
		}
		this.silentPeriods++;
		if (this.silentPeriods > PATIENCE || hasLeft(other)) {
			end(false);
			return;
		}
		if (this.index <= this.local.log().compacted().index()) {
			this.index = Math.max(this.delivery.delivered(), this.local.log().compacted().index() + 1);
		}
		if (mayGo(this.index)) {
			if (this.silentPeriods % PERIODS_UNTIL_REPEATED == 0) {
				order(other);
			}
			ask(other);
		}
	}

	private boolean hasLeft(NodeId other) {
		return !this.local.cluster().nodes().contains(other) && this.local.learners().learntBy(other, -1) < 0;
	}

	private void order(NodeId other) {
		this.local.outbox().send(other, new TakeSnapshot(this.index));
	}

	/**
	 * Asks for the snapshot. Until the other node has it, it answers with the last of
	 * these entries.
	 */
	private void ask(NodeId other) {
		long staged = staged();
		this.local.outbox()
			.send(other, new FetchDecided(this.index - 1, (staged > 0) ? this.coming : null, staged, null));
	}

}
