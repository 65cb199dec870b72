package io.omnipaxos.storage.internal.backup;

import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;

/**
 * The logs in a shared database, and the rows of their workflows. Instances may be
 * running. Each copy is read in one transaction, because a row of another moment than its
 * log could repeat the steps of a workflow, or lose it.
 */
public final class SharedSource {

	private static final Selection ALL = new Selection(null, null, "", null);

	/** Characters of the rows that are in memory at once, unless one has more. */
	private static final int PORTION = 256 << 10;

	private final JdbcSharedStorage storage;

	private final Supplier<Map<String, SharedLog>> logs;

	/**
	 * Creates a source.
	 * @param storage its connection is closed after each copy
	 * @param logs reads the logs from that storage
	 */
	public SharedSource(JdbcSharedStorage storage, Supplier<Map<String, SharedLog>> logs) {
		this.storage = storage;
		this.logs = logs;
	}

	/** Copies everything as it is now. */
	public void writeTo(LogSink sink) {
		atOneMoment((found) -> write(found, sink));
	}

	/** Writes a whole backup file to a stream that the caller closes. */
	public void writeBackup(OutputStream out, String cluster) {
		Instant time = Instant.now();
		atOneMoment((found) -> {
			BackupWriter backup = new BackupWriter(out,
					new BackupHeader(cluster, SharedStorage.CONFIGURATION.configurationId(), time,
							SharedLog.formatLevelOf(found),
							found.stream().anyMatch((log) -> tableOf(log).isPresent())));
			write(found, backup);
			backup.finish();
		});
	}

	private void atOneMoment(Consumer<List<SharedLog>> reader) {
		try (JdbcSharedStorage held = this.storage) {
			held.holdMoment();
			reader.accept(List.copyOf(new TreeMap<>(this.logs.get()).values()));
		}
	}

	private Optional<WorkflowTable> tableOf(SharedLog log) {
		return log.name().equals(WorkflowTable.LOG) ? this.storage.readableWorkflows(log.id()) : Optional.empty();
	}

	private void write(List<SharedLog> found, LogSink sink) {
		for (SharedLog log : found) {
			TableUse use = new TableUse();
			LogStart start = startOf(log);
			use.begin(start);
			sink.begin(start);
			readSnapshot(log, ((Consumer<Payload>) use::snapshot).andThen(sink::snapshot));
			readEntries(log, ((Consumer<List<Entry>>) use::entries).andThen(sink::entries));
			Optional<WorkflowTable> table = tableOf(log);
			if (table.isEmpty() && use.isUsed()) {
				throw new StorageException("Workflows have left the heap for the table omnipaxos_workflow, which is"
						+ " missing, or which this user may not read. Restore it, or grant SELECT on it", null);
			}
			table.ifPresent((rows) -> writeRows(rows, sink));
			sink.end();
		}
	}

	private static LogStart startOf(SharedLog log) {
		SharedSnapshot snapshot = log.snapshot();
		return (snapshot == null) ? new LogStart(log.name(), 0, null)
				: new LogStart(log.name(), snapshot.index(),
						new StoredSnapshot(new SnapshotId(0, snapshot.index()), snapshot.size()), snapshot.identity(),
						snapshot.sessions());
	}

	private void readSnapshot(SharedLog log, Consumer<Payload> taker) {
		SharedSnapshot snapshot = log.snapshot();
		for (long offset = 0; snapshot != null && offset < snapshot.size(); offset += SharedStorage.PIECE_BYTES) {
			Payload piece = this.storage.readPiece(snapshot, offset);
			if (piece == null) {
				throw incomplete(log);
			}
			taker.accept(piece);
		}
	}

	/** Stops at a gap, because nothing after one is confirmed. */
	private void readEntries(SharedLog log, Consumer<List<Entry>> taker) {
		LogCursor cursor = new LogCursor(log);
		boolean more = true;
		while (more) {
			long before = cursor.anchor().position();
			Page page = this.storage.read(List.of(cursor.anchor())).get(0);
			if (!cursor.isIn(page)) {
				throw incomplete(log);
			}
			for (Batch batch : page.batches()) {
				List<Entry> entries = cursor.isNext(batch) ? cursor.take(batch) : List.of();
				if (!entries.isEmpty()) {
					taker.accept(entries);
				}
			}
			more = page.more() && cursor.anchor().position() > before;
		}
	}

	/** The heads tell how many of their rows fit into a portion. */
	private static void writeRows(WorkflowTable table, LogSink sink) {
		List<Head> page = table.page(ALL, "", WorkflowTable.IDS_AT_ONCE);
		while (!page.isEmpty()) {
			List<String> ids = new ArrayList<>();
			long length = 0;
			for (Head head : page) {
				if (length + head.length() > PORTION && !ids.isEmpty()) {
					sink.workflows(table.rows(ids));
					ids.clear();
					length = 0;
				}
				ids.add(head.id());
				length += head.length();
			}
			sink.workflows(table.rows(ids));
			page = table.page(ALL, page.get(page.size() - 1).id(), WorkflowTable.IDS_AT_ONCE);
		}
	}

	private static StorageException incomplete(SharedLog log) {
		return new StorageException(
				"Rows of log %s are missing. Restore all tables omnipaxos_shared_* from a dump of one moment"
					.formatted(log.name()),
				null);
	}

}
