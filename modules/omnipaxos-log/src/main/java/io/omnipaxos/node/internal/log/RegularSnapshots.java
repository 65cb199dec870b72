package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot of a log whenever it has grown by a number of entries, or by fewer if
 * they are large, at this node's {@linkplain SnapshotTurns turn}. After a failure, the
 * next attempt follows when the log has grown by that number again, or after a pause if
 * the memory is full. For one thread.
 * <p>
 * Unless that number was configured, a log waits until its entries are as large as the
 * snapshot would be.
 */
public final class RegularSnapshots {

	private static final Logger logger = LoggerFactory.getLogger(RegularSnapshots.class);

	/**
	 * Bytes of entries after which a snapshot is due, unless the last one was larger:
	 * snapshots should not write more than the entries do.
	 */
	private static final long BYTES = 64L << 20;

	/**
	 * A log reaches two intervals before its turn, and keeps growing while the snapshot
	 * is made.
	 */
	private static final int INTERVALS_IN_ROOM = 4;

	/** Intervals after which an instance stops waiting for the snapshot of its leader. */
	private static final int INTERVALS_OF_PATIENCE = 2;

	private static final long UNLIMITED = Long.MAX_VALUE;

	private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

	private final String log;

	private final Replica replica;

	private final LongSupplier every;

	private final long room;

	private final boolean bySize;

	private final @Nullable StateKeeper<?, ?> keeper;

	private final BooleanSupplier responsible;

	private boolean matchesSnapshot;

	/** Entries, of the average size, that are as large as the next snapshot. */
	private volatile long least;

	/** Index at which the state was when that was estimated. */
	private long applied = UNLIMITED;

	/** What the replica had decided in this session at the last request. */
	private long entriesBefore;

	private long bytesBefore;

	/** Entries, of the average size since then, that make a snapshot due by bytes. */
	private volatile long fitting = UNLIMITED;

	/** Length of the decided log at the last request. */
	private long last;

	/** Time of the last request. */
	private long lastNanos = System.nanoTime();

	/** Time from then until a full log that has not grown is asked again. */
	private Duration pause = PAUSES.first();

	/**
	 * The last request. If a snapshot fails, all others that were requested meanwhile
	 * fail, too, so there is only one at a time.
	 */
	private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

	/** Why the last request has failed, or {@code null} if it has not. */
	private volatile @Nullable String failure;

	/**
	 * Creates the snapshots of a log.
	 * @param every number of entries between two of them, at most
	 * @param room bytes that the entries of the log may take
	 * @param bySize whether a large snapshot is taken less often
	 * @param keeper the state whose size may postpone a snapshot, if there is one
	 * @param responsible whether this node takes them, and gets none from another
	 */
	public RegularSnapshots(String log, Replica replica, LongSupplier every, long room, boolean bySize,
			@Nullable StateKeeper<?, ?> keeper, BooleanSupplier responsible) {
		this.bySize = bySize;
		this.keeper = keeper;
		this.responsible = responsible;
		this.room = room;
		this.log = log;
		this.replica = replica;
		this.every = every;
		this.last = replica.view().indexes().compacted();
	}

	/** Returns the bytes that each of the logs in a storage may take. */
	public static long room(StorageFactory storage, int logs) {
		if (storage instanceof MemoryStorageFactory memory) {
			return memory.maxBytes() / logs;
		}
		if (storage instanceof MemoryLimit limit) {
			return limit.maxBytes() / logs;
		}
		return storage.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)
				? MemoryStorageFactory.defaultMaxBytes() / logs : UNLIMITED;
	}

	/** Names a log that only grows, where none of its entries may be trimmed. */
	public static void warnOfGrowth(EntryType<?> type) {
		logger.warn("Log {} is in memory, and grows until that is full. {}", type.name(),
				(type.snapshots() == null) ? "Give its entries a snapshotter or a retention, or use a replicated state"
						: "Set 'omnipaxos.storage.snapshot-by-size' or 'omnipaxos.storage.snapshot-every'");
	}

	/**
	 * Lets a plain log wait until the values of its entries are as large as its snapshot,
	 * like the log of a state. After a start, only the next entry shows how many that
	 * are. To be called before the first tick.
	 */
	public void matchSnapshotSize() {
		this.matchesSnapshot = true;
		if (this.replica.view().indexes().hasSnapshot()) {
			this.least = UNLIMITED;
		}
	}

	/** Returns the present number of entries between two snapshots. For any thread. */
	private long interval() {
		return Math.max(this.least, Math.min(this.every.getAsLong(), this.fitting));
	}

	/**
	 * Returns why the log has at least twice its intended length, or {@code null} if it
	 * is shorter, or snapshots work. For any thread.
	 */
	public @Nullable String problem() {
		String reason = this.failure;
		LogIndexes indexes = this.replica.view().indexes();
		long length = indexes.decided() - indexes.compacted();
		return (reason != null && length / 2 >= interval())
				? "Snapshots fail, so the log keeps growing, and has %s entries: %s".formatted(length, reason) : null;
	}

	public void tick() {
		LogIndexes indexes = this.replica.view().indexes();
		if (indexes.compacted() > this.last) {
			countFrom(indexes.compacted());
		}
		measure(indexes.snapshotSize());
		long decided = indexes.decided();
		boolean grown = decided > this.last;
		if (this.latest.isDone() && ((grown ? isDue(decided) : isDueAgain(indexes)) || wasCutShort(indexes))) {
			this.pause = grown ? PAUSES.first() : PAUSES.after(this.pause);
			this.lastNanos = System.nanoTime();
			countFrom(decided);
			this.latest = this.replica.compactions()
				.snapshot(null, true)
				.whenComplete((done, failure) -> tell(failure));
		}
	}

	private void countFrom(long index) {
		this.last = index;
		this.entriesBefore = this.replica.counters().decidedEntries();
		this.bytesBefore = this.replica.counters().decidedBytes();
	}

	private void measure(long snapshotSize) {
		long entries = this.replica.counters().decidedEntries() - this.entriesBefore;
		if (entries > 0) {
			long average = Math.max(1, (this.replica.counters().decidedBytes() - this.bytesBefore) / entries);
			long bytes = Math.min(Math.max(BYTES, snapshotSize), this.room / INTERVALS_IN_ROOM);
			this.fitting = Math.max(1, bytes / average);
			StateKeeper.Progress progress = (this.keeper != null) ? this.keeper.progress() : null;
			boolean entriesOnDisk = this.room == UNLIMITED || !TemporaryFiles.areFailing();
			long valueBytes = Math.max(1, average - Entry.OVERHEAD);
			this.least = (progress != null && entriesOnDisk) ? progress.snapshotSize() / valueBytes : 0;
			if (this.matchesSnapshot) {
				this.least = Math.min(this.room / INTERVALS_IN_ROOM / average, snapshotSize / valueBytes);
			}
			else if (this.bySize && this.keeper == null) {
				this.least = Math.min(this.fitting, snapshotSize / average);
			}
			this.applied = (progress != null) ? progress.applied() : UNLIMITED;
		}
	}

	private boolean isDue(long decided) {
		if (isFull()) {
			return true;
		}
		// A state that is loading does not know its size at the end of the log yet.
		long grown = Math.min(decided, this.applied) - this.last;
		return grown >= Math.max(this.least, interval() / 2) && decided >= due()
				&& (this.responsible.getAsBoolean() || grown / INTERVALS_OF_PATIENCE >= interval());
	}

	/**
	 * A full log can't grow, and the last request may have failed, or have left entries
	 * for a listener.
	 */
	private boolean isDueAgain(LogIndexes indexes) {
		return isFull() && indexes.decided() > indexes.compacted()
				&& System.nanoTime() - this.lastNanos >= this.pause.toNanos();
	}

	/**
	 * A log with a retention has left entries for a listener, which has processed them by
	 * now.
	 */
	private boolean wasCutShort(LogIndexes indexes) {
		return this.failure == null && this.replica.compactions().limitAt(this.last) - indexes.compacted() >= interval()
				&& System.nanoTime() - this.lastNanos >= PAUSES.first().toNanos();
	}

	/** Other logs, or entries that listeners needed, may have filled the memory. */
	private boolean isFull() {
		return this.room != UNLIMITED && this.replica.view().status().full();
	}

	private long due() {
		ReplicaStatus status = this.replica.view().status();
		List<NodeId> nodes = status.configuration().nodes();
		int place = SnapshotTurns.place(status.pid(), nodes, status.leader());
		return SnapshotTurns.due(this.last, interval(), place, nodes.size());
	}

	private void tell(@Nullable Throwable failure) {
		if (failure == null) {
			this.failure = null;
		}
		else if (!(failure instanceof ReplicaStoppedException)) {
			Throwable cause = (failure instanceof CompletionException && failure.getCause() != null)
					? failure.getCause() : failure;
			this.failure = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
			logger.warn("Log {}: the snapshot has failed. It is tried again after {} more entries at the latest",
					this.log, interval(), LogLines.escape(failure));
		}
	}

}
