package io.omnipaxos.storage.jdbc;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.format.DiskSpace;
import io.omnipaxos.storage.format.NodeIdentity;
import io.omnipaxos.storage.format.ReadableLog;
import io.omnipaxos.storage.format.WritePlan;
import org.jspecify.annotations.Nullable;

/**
 * A log in a relational database. Each write is a transaction on a connection that is
 * reserved for the log, and never part of an application's transaction. Reads use other
 * connections of the same data source.
 * <p>
 * If a write loses its connection, it is retried for about ten seconds. Writes are
 * numbered, so that the next connection shows whether the previous attempt succeeded.
 * Thread-safe as described in {@link Storage}.
 */
public final class JdbcStorage implements Storage {

	private final Database database;

	private final LogOwnership ownership;

	private final TableReader reader;

	private final String writeFailure;

	private LogWriter writer;

	private @Nullable StoredSnapshot staged;

	private final ReadableLog log;

	private final @Nullable DatabaseFile file;

	private final Runnable onClose;

	private final DiskSpace space;

	private JdbcStorage(Database database, NodeIdentity identity, LogOwnership ownership, Runnable onClose) {
		this.onClose = onClose;
		this.space = new DiskSpace(ownership.log());
		this.database = database;
		this.ownership = ownership;
		this.writer = database.undisturbed(ownership::claim);
		this.log = new ReadableLog(this.writer.row().name(), this.writer.row().header());
		this.reader = new TableReader(database, this.writer.row());
		Path path = database.dialect().file();
		this.file = (path != null) ? new DatabaseFile(path, identity, this.writer.row().logId()) : null;
		this.writeFailure = "Log %s can't be written".formatted(this.writer.row().name());
	}

	/**
	 * Opens a log whose owner no longer exists, and creates the log if necessary.
	 * @param onClose called once, when the log is closed
	 */
	static JdbcStorage open(Database database, NodeIdentity identity, String log, Runnable onClose) {
		return new JdbcStorage(database, identity, new LogOwnership(database, log), onClose);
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
	}

	private void write(WritePlan plan) {
		if (plan.cuts()) {
			this.reader.cutting(() -> writePatiently(plan));
		}
		else {
			writePatiently(plan);
		}
	}

	private void writePatiently(WritePlan plan) {
		long target = this.writer.row().writeCount() + 1;
		if (this.file != null) {
			this.file.checkIsThere();
		}
		this.database.patiently(this.writeFailure, () -> {
			attempt(plan, target);
			return target;
		});
		if (this.file != null) {
			this.file.note(target, plan.after().state());
		}
	}

	/** Writes the plan, unless a previous attempt has succeeded without confirmation. */
	private void attempt(WritePlan plan, long target) throws SQLException {
		if (this.writer.isLost()) {
			this.writer = this.ownership.reclaim();
			if (this.file != null) {
				this.file.reopened();
			}
		}
		long count = this.writer.row().writeCount();
		if (count == target) {
			this.writer.force();
		}
		else if (count == target - 1) {
			this.writer.write(plan);
		}
		else {
			throw new StorageException(
					"%s: write %s was expected, and %s was found".formatted(this.writeFailure, target, count), null);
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

	/** Returns the connection to the data source. */
	@Override
	public void close() {
		this.database.close(() -> {
			this.writer.release();
			this.onClose.run();
		});
		if (this.file != null) {
			this.file.close();
		}
	}

}
