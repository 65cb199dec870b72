package io.omnipaxos.core;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log from any thread. If the log is compacted during a read, the read starts
 * again on the compacted log. In a long range, the undecided entries may have been read
 * at different times.
 * <p>
 * Source: {@code read}, {@code read_entries} and {@code read_decided_suffix} of the Rust
 * library.
 */
public final class LogReader {

	private static final long PIECE_BYTES = 1 << 20;

	private final LogSource source;

	private final Supplier<LogIndexes> indexes;

	/**
	 * Creates a reader.
	 * @param source source of the entries
	 * @param indexes current extent of the log; may briefly lag behind the source
	 */
	public LogReader(LogSource source, Supplier<LogIndexes> indexes) {
		this.source = source;
		this.indexes = indexes;
	}

	/**
	 * Reads the entry at an index.
	 * @param index zero-based index
	 * @return the element at that index, or empty if the log is shorter
	 */
	public Optional<LogEntry<Payload>> read(long index) {
		return read(index, index + 1).map((entries) -> entries.get(0));
	}

	/**
	 * Reads the entries {@code [from, to)}. Compacted entries are returned first, as one
	 * element, or as two if a trimmed part is followed by a snapshot.
	 * @param from first index wanted
	 * @param to index before which to stop
	 * @return entries, or empty if the range is not within the log
	 */
	public Optional<List<LogEntry<Payload>>> read(long from, long to) {
		return read(from, to, Long.MAX_VALUE);
	}

	/**
	 * Reads the entries {@code [from, to)} up to a size limit. The entry that exceeds the
	 * limit is the last one returned.
	 * @param from first index wanted
	 * @param to index before which to stop
	 * @param maxBytes size of the entries, as counted by {@link Entry#size()}; snapshots
	 * are not counted
	 * @return entries, or empty if the range is not within the log
	 */
	public Optional<List<LogEntry<Payload>>> read(long from, long to, long maxBytes) {
		while (true) {
			LogIndexes now = this.indexes.get();
			if (from < 0 || from > to || to > now.accepted()) {
				return Optional.empty();
			}
			List<LogEntry<Payload>> entries = read(from, to, maxBytes, now);
			if (entries != null) {
				return Optional.of(entries);
			}
			Thread.onSpinWait();
		}
	}

	/**
	 * Reads all decided entries from an index on.
	 * @param from first index wanted
	 * @return entries, or empty if the index is beyond the decided prefix
	 */
	public Optional<List<LogEntry<Payload>>> readDecidedSuffix(long from) {
		long decided = this.indexes.get().decided();
		return (from <= decided) ? read(from, decided) : Optional.empty();
	}

	/**
	 * Opens the snapshot that covers an entry. The snapshot is streamed, so it may be
	 * larger than the heap.
	 * @param index zero-based index
	 * @return the snapshot, or empty if no snapshot covers the entry
	 */
	public Optional<SnapshotInput> openSnapshot(long index) {
		LogIndexes now = this.indexes.get();
		if (!now.hasSnapshot() || index < now.snapshotBase() || index >= now.compacted()) {
			return Optional.empty();
		}
		SnapshotId id = new SnapshotId(now.snapshotBase(), now.compacted());
		return Optional.of(new SnapshotInput(this.source, new StoredSnapshot(id, now.snapshotSize())));
	}

	private @Nullable List<LogEntry<Payload>> read(long from, long to, long maxBytes, LogIndexes now) {
		List<LogEntry<Payload>> read = new ArrayList<>();
		if (from < to && from < now.compacted() && !readCompacted(from, to, now, read)) {
			return null;
		}
		long index = Math.max(from, now.compacted());
		long left = maxBytes;
		while (index < to && left > 0) {
			List<Entry> piece = this.source.entries(index, to, Math.min(left, PIECE_BYTES));
			if (piece.isEmpty()) {
				return null;
			}
			left -= Entry.sizeOf(piece);
			for (Entry entry : piece) {
				read.add(describe(entry, index, now));
				index++;
			}
		}
		return read;
	}

	private boolean readCompacted(long from, long to, LogIndexes now, List<LogEntry<Payload>> read) {
		long base = now.hasSnapshot() ? now.snapshotBase() : now.compacted();
		if (from < base) {
			read.add(new LogEntry.Trimmed<>(base));
		}
		if (!now.hasSnapshot() || to <= base) {
			return true;
		}
		Payload snapshot = snapshot(new SnapshotId(base, now.compacted()), now.snapshotSize());
		if (snapshot == null) {
			return false;
		}
		read.add(new LogEntry.Snapshotted<>(base, now.compacted(), snapshot));
		return true;
	}

	private @Nullable Payload snapshot(SnapshotId id, long size) {
		ByteArrayOutputStream whole = new ByteArrayOutputStream();
		while (whole.size() < size) {
			Payload piece = this.source.snapshot(id, whole.size(), (int) PIECE_BYTES);
			if (piece.size() == 0) {
				return null;
			}
			whole.writeBytes(piece.array());
		}
		return Payload.of(whole.toByteArray());
	}

	private static LogEntry<Payload> describe(Entry entry, long index, LogIndexes now) {
		boolean decided = index < now.decided();
		if (entry instanceof Entry.StopSign stopSign) {
			return new LogEntry.StopSign<>(index, stopSign.next(), stopSign.metadata(), decided);
		}
		Payload payload = ((Entry.Command) entry).payload();
		return decided ? new LogEntry.Decided<>(index, payload) : new LogEntry.Undecided<>(index, payload);
	}

}
