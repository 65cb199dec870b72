package io.omnipaxos.core.internal.compaction;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.SnapshotFolder.Fold;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Folds entries onto the previous snapshot, a piece at a time.
 * <p>
 * At most three snapshots are in memory at once: the one in the fold, the next one that
 * the fold creates from it, and one more or its bytes.
 */
final class Folding {

	private static final int READ_BYTES = 1 << 20;

	/**
	 * Much larger than a message, because a snapshotter may copy its whole state for each
	 * piece.
	 */
	private static final long PIECE_BYTES = 4 << 20;

	private final Beginning begin;

	private final SnapshotFolder folder;

	private final LogSource source;

	private SessionTable sessions;

	private long base;

	/**
	 * Starts a fold.
	 * @param begin state of the log when the compaction starts
	 * @param folder folds entries
	 * @param source source of the entries
	 */
	Folding(Beginning begin, SnapshotFolder folder, LogSource source) {
		this.begin = begin;
		this.folder = folder;
		this.source = source;
		this.sessions = begin.sessions();
	}

	/** Returns the snapshot of all entries below an index. */
	Payload upTo(long index) {
		Fold fold = beginFold();
		long cursor = this.begin.index();
		while (cursor < index) {
			List<Entry> entries = MissingException.check(cursor, this.source.entries(cursor, index, PIECE_BYTES));
			this.sessions = this.sessions.with(SessionTable.of(entries.stream().map(Entry::id).toList()));
			fold.add(payloads(entries));
			cursor += entries.size();
		}
		this.base = fold.discardsEntries() ? 0 : this.begin.base();
		return fold.finish(new SnapshotId(this.base, index));
	}

	private Fold beginFold() {
		StoredSnapshot before = this.begin.snapshot();
		Fold resumed = (before != null) ? this.folder.resume(before.id()) : null;
		return (resumed != null) ? resumed : this.folder.begin(read(before));
	}

	private @Nullable Payload read(@Nullable StoredSnapshot before) {
		if (before == null) {
			return null;
		}
		byte[] whole = new byte[Math.toIntExact(before.size())];
		int length = 0;
		while (length < whole.length) {
			Payload piece = this.source.snapshot(before.id(), length, READ_BYTES);
			if (piece.size() == 0) {
				throw new MissingException("The stored %s ends after %s bytes".formatted(before, length));
			}
			System.arraycopy(piece.array(), 0, whole, length, piece.size());
			length += piece.size();
		}
		return Payload.of(whole);
	}

	private static List<Payload> payloads(List<Entry> entries) {
		List<Payload> payloads = new ArrayList<>(entries.size());
		for (Entry entry : entries) {
			if (entry instanceof Entry.Command command) {
				payloads.add(command.payload());
			}
		}
		return payloads;
	}

	/**
	 * Returns the first index that the snapshot covers, after all entries were folded.
	 */
	long base() {
		return this.base;
	}

	/** Returns the session table at the index, after all entries were folded. */
	SessionTable sessions() {
		return this.sessions;
	}

}
