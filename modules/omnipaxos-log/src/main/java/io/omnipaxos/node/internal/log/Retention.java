package io.omnipaxos.node.internal.log;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last entries of a log, and compacts the others. Without a snapshotter they
 * expire, and a snapshot that only says so replaces them. Unlike a trim, it needs no
 * agreement of all nodes, and a new node can fetch it.
 *
 * @param type type of the log
 * @param entries least number of entries that are kept
 */
public record Retention(EntryType<?> type, long entries) {

	/** The content of such a snapshot. It is stored, and must never change. */
	private static final Payload EXPIRED = Payload
		.of("\0OmniPaxos: these entries have expired".getBytes(StandardCharsets.US_ASCII));

	/** Each compaction writes to the disk, however few entries it removes. */
	private static final long LEAST_INTERVAL = 100;

	public Retention {
		if (StateKeeper.of(type) != null) {
			throw new IllegalArgumentException(
					"%s is a replicated state, and only a plain log can retain entries".formatted(type.name()));
		}
	}

	/**
	 * Returns an element as readers see it, also if the log no longer has a retention.
	 */
	public static LogEntry<Payload> expiredAsTrimmed(LogEntry<Payload> stored) {
		return (stored instanceof LogEntry.Snapshotted<Payload> snapshotted
				&& isExpiry((Payload) snapshotted.snapshot())) ? new LogEntry.Trimmed<>(snapshotted.index()) : stored;
	}

	static boolean isExpiry(Payload snapshot) {
		return EXPIRED.equals(snapshot);
	}

	/** Tells without reading the storage, so a snapshot of the same size counts, too. */
	public static boolean mayHaveExpired(LogIndexes indexes) {
		return indexes.hasSnapshot() && indexes.snapshotSize() == EXPIRED.size();
	}

	/** Returns the number of entries between two compactions. */
	public long interval() {
		return Math.max(LEAST_INTERVAL, this.entries / 2);
	}

	/**
	 * Returns what replaces the older entries.
	 * @param held tells whether none may expire now, even if another node asks for that
	 */
	public SnapshotSource snapshots(BooleanSupplier held) {
		return Objects.requireNonNullElse(SnapshotSource.of(this.type),
				(task, log) -> task.fold((base) -> expire(base, held), log));
	}

	private static SnapshotFolder.Fold expire(@Nullable Payload base, BooleanSupplier held) {
		if (held.getAsBoolean()) {
			throw new IllegalStateException("This node keeps the whole history for its listeners");
		}
		if (base != null && !isExpiry(base)) {
			throw new IllegalStateException(
					"The log has a snapshot, which would expire with its entries. Give the log its snapshotter again");
		}
		return new SnapshotFolder.Fold() {

			@Override
			public void add(List<Payload> entries) {
			}

			@Override
			public boolean discardsEntries() {
				return true;
			}

			@Override
			public Payload finish() {
				return EXPIRED;
			}

		};
	}

}
