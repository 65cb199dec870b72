package io.omnipaxos.storage.tool;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/** Reads logs, and reports damage. */
final class LogCheck {

	private static final int PIECE = 4 << 20;

	private LogCheck() {
	}

	/**
	 * Reads the entries and the snapshot.
	 * @return total size in bytes
	 * @throws StorageException if anything is damaged or missing
	 */
	static long read(Storage storage) {
		StoredState state = storage.load();
		long bytes = 0;
		long next = state.compactedIndex();
		while (next < state.acceptedIndex()) {
			List<Entry> entries = piece(storage, next, state.acceptedIndex());
			next += entries.size();
			for (Entry entry : entries) {
				bytes += entry.contentSize();
			}
		}
		return bytes + readSnapshot(storage, state.snapshot());
	}

	/** Returns the first entries of a range that the log has to have. */
	static List<Entry> piece(LogSource log, long from, long to) {
		List<Entry> entries = log.entries(from, to, PIECE);
		if (entries.isEmpty()) {
			throw new StorageException("Entry %s is missing".formatted(from), null);
		}
		return entries;
	}

	/** Returns a new list of all entries in a range that the log has to have. */
	static List<Entry> entries(LogSource log, long from, long to) {
		List<Entry> all = new ArrayList<>();
		while (from + all.size() < to) {
			all.addAll(piece(log, from + all.size(), to));
		}
		return all;
	}

	private static long readSnapshot(Storage storage, @Nullable StoredSnapshot snapshot) {
		long read = 0;
		while (snapshot != null && read < snapshot.size()) {
			Payload piece = storage.snapshot(snapshot.id(), read, PIECE);
			if (piece.size() == 0) {
				throw new StorageException("The snapshot ends at byte " + read, null);
			}
			read += piece.size();
		}
		return read;
	}

}
