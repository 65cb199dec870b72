package io.omnipaxos.node.internal.shared;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.StateKeeper;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this instance's snapshots of one log to the shared storage, and deletes what
 * they replace. The leader does that, so that a snapshot is written once. It is safe for
 * any instance. For the thread of the {@link Upkeep}, unless noted otherwise.
 */
final class SnapshotPublisher {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotPublisher.class);

	/** How long old entries are kept for a running instance that has not read them. */
	private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** The renewals of leases make this log grow even while the application is idle. */
	private static final String LOCKS = "omnipaxos.locks";

	private static final int ENTRIES_OF_LOCKS = 1000;

	private final LogSource local;

	private final ReplicatedLog<?> log;

	private final @Nullable SnapshotDownload download;

	private final AtomicReference<@Nullable SharedSnapshot> offered = new AtomicReference<>();

	/** Index of the last snapshot that the application wants on all nodes. */
	private volatile long ordered;

	private @Nullable SharedSnapshot published;

	/** The latest snapshot of this instance, until it is published or outdated. */
	private @Nullable SharedSnapshot candidate;

	private long candidateIndex;

	/** Entries between the last two snapshots of this instance. */
	private long interval;

	private long piecesWritten;

	/** When a snapshot was found whose old entries this instance has not deleted. */
	private @Nullable Long unsweptSince;

	private long shortenAt = System.nanoTime();

	SnapshotPublisher(LogSource local, DefaultReplicatedLog<?> log) {
		StateKeeper<?, ?> keeper = StateKeeper.of(log.type());
		this.download = (keeper != null) ? new SnapshotDownload(log, keeper) : null;
		this.local = local;
		this.log = log;
	}

	/** Takes a snapshot that the replica has installed. May be called by any thread. */
	void offer(SharedSnapshot snapshot) {
		this.offered.set(snapshot);
	}

	/** Has a snapshot published even if another instance leads. For any thread. */
	void order(long index) {
		this.ordered = index;
	}

	/** Takes the snapshot that the storage has published. */
	void found(@Nullable SharedSnapshot snapshot) {
		if (snapshot != null && this.unsweptSince == null && !snapshot.equals(this.published)) {
			this.unsweptSince = System.nanoTime();
		}
		this.published = snapshot;
		if (this.log.name().equals(LOCKS) && this.log.isLeader()) {
			shorten();
		}
	}

	/** The pause spares a busy log, and lets the last sweep end. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void shorten() {
		LogIndexes indexes = this.log.indexes();
		long now = System.nanoTime();
		if (now - this.shortenAt >= 0 && indexes.decided() - indexes.compacted() >= ENTRIES_OF_LOCKS) {
			this.shortenAt = now + 5 * KEEP_NANOS;
			this.log.snapshot(true).exceptionally((failure) -> {
				logger.debug("Log {} keeps its entries until the next snapshot", LOCKS, failure);
				return null;
			});
		}
	}

	/** Runs at most a few statements, and returns whether there may be more to do. */
	boolean step(SharedStorage storage) {
		SharedSnapshot latest = this.offered.getAndSet(null);
		if (latest != null) {
			this.candidate = latest;
			this.interval = latest.index() - this.candidateIndex;
			this.candidateIndex = latest.index();
			this.piecesWritten = 0;
		}
		return upload(storage) || sweep(storage)
				|| (this.download != null && this.published != null && this.download.step(storage, this.published));
	}

	private boolean upload(SharedStorage storage) {
		SharedSnapshot snapshot = this.candidate;
		if (snapshot == null || !isDue(snapshot)) {
			return false;
		}
		if (this.piecesWritten == snapshot.pieces()) {
			storage.publish(snapshot);
			this.candidate = null;
			return true;
		}
		long offset = this.piecesWritten * SharedStorage.PIECE_BYTES;
		Payload piece = this.local.snapshot(new SnapshotId(0, snapshot.index()), offset, SharedStorage.PIECE_BYTES);
		if (piece.size() < Math.min(SharedStorage.PIECE_BYTES, snapshot.size() - offset)) {
			// The replica has a later snapshot, which will be offered.
			this.candidate = null;
			return false;
		}
		storage.writePiece(snapshot, offset, piece);
		this.piecesWritten++;
		return true;
	}

	/** A leader may be unable to take snapshots, for example if its state differs. */
	private boolean isDue(SharedSnapshot snapshot) {
		SharedSnapshot present = this.published;
		if (present != null && present.anchor().position() >= snapshot.anchor().position()) {
			return false;
		}
		long index = (present != null) ? present.index() : 0;
		return this.log.isLeader() || this.ordered > index || snapshot.index() - index >= 2 * this.interval;
	}

	private boolean sweep(SharedStorage storage) {
		SharedSnapshot present = this.published;
		Long since = this.unsweptSince;
		if (present == null || since == null || !this.log.isLeader()) {
			return false;
		}
		boolean needed = Participants.of(this.log)
			.instances()
			.stream()
			.anyMatch((one) -> one.index() < present.index());
		if (needed && System.nanoTime() - since < KEEP_NANOS) {
			return false;
		}
		boolean more = storage.sweep(present.anchor().log());
		this.unsweptSince = more ? since : null;
		return more;
	}

}
