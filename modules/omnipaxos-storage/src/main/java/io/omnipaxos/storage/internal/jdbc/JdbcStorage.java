package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.DiskSpace;
import io.omnipaxos.storage.internal.format.JournaledHeader;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.format.ReadableLog;
import io.omnipaxos.storage.internal.format.WritePlan;
import org.jspecify.annotations.Nullable;

/**
 * A log in a relational database. Each write is a transaction on a connection that is
 * reserved for the log, and never part of an application's transaction. Reads use other
 * connections of the same data source.
 * <p>
 * If a write loses its connection, it is retried for about ten seconds. With a
 * {@linkplain JdbcStorages#withJournal journal}, many writes share one transaction.
 * Thread-safe as described in {@link Storage}.
 */
public final class JdbcStorage implements Storage {

	private final Database database;

	private final TableWriter writer;

	private final @Nullable Journal journal;

	private final Sweeper sweeper;

	private final TableReader reader;

	private final ReadableLog log;

	private final Runnable onClose;

	private final DiskSpace space;

	private @Nullable StoredSnapshot staged;

	private JdbcStorage(Database database, TableWriter writer, @Nullable Journal journal, Sweeper sweeper,
			Runnable onClose) {
		this.database = database;
		this.writer = writer;
		this.journal = journal;
		this.sweeper = sweeper;
		this.reader = new TableReader(database, writer.row(), journal);
		this.log = new ReadableLog(writer.row().name(), writer.row().header());
		this.onClose = onClose;
		this.space = new DiskSpace(writer.row().name());
	}

	/**
	 * Opens a log whose owner no longer exists, and creates the log if necessary.
	 * @param checkpoints delays the checkpoints of a journal, or {@code null} for none
	 * @param sweeps delays the sweeps between the writes
	 * @param onClose called once, when the log is closed
	 */
	static JdbcStorage open(Database database, NodeIdentity identity, String log, @Nullable Executor checkpoints,
			Executor sweeps, Runnable onClose) {
		TableWriter writer = new TableWriter(database, identity, log);
		Sweeper sweeper = new Sweeper(writer, sweeps);
		try {
			JournalRecovery.recover(writer);
			if (writer.row().header().state().compactedIndex() > 0) {
				// A crash may have interrupted the sweeps.
				database.undisturbed(() -> {
					sweeper.sweep();
					return sweeper;
				});
			}
		}
		catch (RuntimeException ex) {
			database.close(writer::close);
			throw ex;
		}
		DatabaseFile file = writer.file();
		Journal journal = (file != null && checkpoints != null) ? new Journal(writer, file, checkpoints) : null;
		return new JdbcStorage(database, writer, journal, sweeper, onClose);
	}

	@Override
	public StoredState load() {
		return this.log.header().state();
	}

	@Override
	public void write(List<StorageOp> ops) {
		WritePlan plan = WritePlan.of(this.log.header(), this.staged, ops);
		this.log.change(plan.after(), () -> write(plan));
		this.staged = plan.staged();
		this.sweeper.wake();
	}

	private void write(WritePlan plan) {
		if (plan.cuts()) {
			this.reader.cutting(() -> store(plan));
		}
		else {
			store(plan);
		}
	}

	private void store(WritePlan plan) {
		if (this.journal != null) {
			this.journal.write(plan);
		}
		else {
			this.writer.write(plan, JournaledHeader.NO_JOURNAL);
		}
	}

	@Override
	public boolean hasRoomForSnapshot(long bytes) {
		Path path = this.database.dialect().file();
		return path == null || this.space.hasForSnapshot(path, bytes);
	}

	@Override
	public @Nullable Path scratchDirectory() {
		Path path = this.database.dialect().file();
		return (path != null) ? path.toAbsolutePath().getParent() : null;
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		return this.log.entries(from, to, (first, end) -> this.reader.entries(first, end, maxBytes));
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		return this.log.snapshot(id, offset, maxBytes, this.reader::snapshot);
	}

	@Override
	public void endPatience() {
		this.database.endPatience();
	}

	/** Completes the tables, and returns the connection to the data source. */
	@Override
	public void close() {
		this.database.close(() -> {
			if (this.journal != null) {
				this.journal.close();
			}
			this.writer.eraseReplacedSnapshot();
			this.writer.close();
			this.onClose.run();
		});
	}

}
