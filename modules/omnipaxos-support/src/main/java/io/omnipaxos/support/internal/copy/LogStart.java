package io.omnipaxos.support.internal.copy;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Describes a log up to its first entry that is not compacted.
 *
 * @param name name of the log
 * @param index index of that entry
 * @param snapshot snapshot of the entries before it, or {@code null} if they were trimmed
 * or there are none
 * @param identity identity of the log, or zero. At index 0, that of the first entry
 * counts
 * @param sessions session table at the index
 */
public record LogStart(String name, long index, @Nullable StoredSnapshot snapshot, long identity,
		SessionTable sessions) {

	private static final int PIECE_BYTES = 1 << 20;

	/** Describes a log that can only be continued as a new history. */
	public LogStart(String name, long index, @Nullable StoredSnapshot snapshot) {
		this(name, index, snapshot, 0, SessionTable.EMPTY);
	}

	/** Returns whether entries were dropped that no snapshot covers. */
	public boolean isTrimmed() {
		return ((this.snapshot != null) ? this.snapshot.id().base() : this.index) > 0;
	}

	/**
	 * Copies the log.
	 * @param end index after the last entry to copy
	 * @return {@code false} if the source lacks a part, as it was compacted meanwhile or
	 * is damaged. The sink then has an incomplete log
	 */
	public boolean copy(LogSource source, long end, LogSink sink) {
		sink.begin(this);
		long offset = 0;
		while (this.snapshot != null && offset < this.snapshot.size()) {
			Payload piece = source.snapshot(this.snapshot.id(), offset, PIECE_BYTES);
			if (piece.size() == 0) {
				return false;
			}
			sink.snapshot(piece);
			offset += piece.size();
		}
		long next = this.index;
		while (next < end) {
			List<Entry> entries = source.entries(next, end, PIECE_BYTES);
			if (entries.isEmpty()) {
				return false;
			}
			sink.entries(entries);
			next += entries.size();
		}
		sink.end();
		return true;
	}

}
