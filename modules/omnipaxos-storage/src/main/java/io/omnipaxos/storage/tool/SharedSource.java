package io.omnipaxos.storage.tool;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

import io.omnipaxos.core.internal.copy.LogSink;
import io.omnipaxos.core.internal.copy.LogStart;
import io.omnipaxos.core.internal.shared.Batch;
import io.omnipaxos.core.internal.shared.LogCursor;
import io.omnipaxos.core.internal.shared.Page;
import io.omnipaxos.core.internal.shared.SharedLog;
import io.omnipaxos.core.internal.shared.SharedSnapshot;
import io.omnipaxos.core.internal.shared.SharedStorage;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;

/**
 * The logs in a shared database, as they were at one moment. Instances may be running.
 */
final class SharedSource {

	private final SharedStorage storage;

	private final List<SharedLog> logs;

	/** Position of the last batch of each log. */
	private final List<Long> ends;

	SharedSource(SharedStorage storage, Collection<SharedLog> logs) {
		this.storage = storage;
		this.logs = logs.stream().sorted(Comparator.comparing(SharedLog::name)).toList();
		this.ends = findEnds();
	}

	/** Follows all logs until a single read shows the end of each. */
	private List<Long> findEnds() {
		List<LogCursor> cursors = this.logs.stream().map(LogCursor::new).toList();
		boolean more = true;
		while (more) {
			List<Page> pages = this.storage.read(cursors.stream().map(LogCursor::anchor).toList());
			more = false;
			for (int i = 0; i < pages.size(); i++) {
				more |= follow(this.logs.get(i), cursors.get(i), pages.get(i), Long.MAX_VALUE, (entries) -> {
				});
			}
		}
		return cursors.stream().map((cursor) -> cursor.anchor().position()).toList();
	}

	/**
	 * Takes the batches of a page up to a position. Nothing after a gap is confirmed.
	 * @return whether the next page may have more
	 */
	private static boolean follow(SharedLog log, LogCursor cursor, Page page, long end, Consumer<List<Entry>> taker) {
		if (!cursor.isIn(page)) {
			throw replaced(log);
		}
		long before = cursor.anchor().position();
		for (Batch batch : page.batches()) {
			List<Entry> entries = (cursor.isNext(batch) && batch.position() <= end) ? cursor.take(batch) : List.of();
			if (!entries.isEmpty()) {
				taker.accept(entries);
			}
		}
		return page.more() && cursor.anchor().position() > before;
	}

	void writeTo(LogSink sink) {
		for (int i = 0; i < this.logs.size(); i++) {
			SharedLog log = this.logs.get(i);
			long end = this.ends.get(i);
			begin(log, sink);
			LogCursor cursor = new LogCursor(log);
			while (cursor.anchor().position() < end) {
				long before = cursor.anchor().position();
				follow(log, cursor, this.storage.read(List.of(cursor.anchor())).get(0), end, sink::entries);
				if (cursor.anchor().position() == before) {
					throw replaced(log);
				}
			}
			sink.end();
		}
	}

	private void begin(SharedLog log, LogSink sink) {
		SharedSnapshot snapshot = log.snapshot();
		if (snapshot == null) {
			sink.begin(new LogStart(log.name(), 0, null));
			return;
		}
		sink.begin(new LogStart(log.name(), snapshot.index(),
				new StoredSnapshot(new SnapshotId(0, snapshot.index()), snapshot.size()), snapshot.identity(),
				snapshot.sessions()));
		for (long offset = 0; offset < snapshot.size(); offset += SharedStorage.PIECE_BYTES) {
			Payload piece = this.storage.readPiece(snapshot, offset);
			if (piece == null) {
				throw replaced(log);
			}
			sink.snapshot(piece);
		}
	}

	private static StorageException replaced(SharedLog log) {
		return new StorageException(("Rows of log %s are missing. If instances are running, one has just published a"
				+ " snapshot: repeat the command")
			.formatted(log.name()), null);
	}

}
