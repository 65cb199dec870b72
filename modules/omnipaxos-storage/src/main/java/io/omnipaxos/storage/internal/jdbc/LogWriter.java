package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.JournaledHeader;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.WritePlan;
import io.omnipaxos.storage.internal.format.WritePlan.SnapshotChange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a log on its reserved connection, with one transaction for each batch. Compacted
 * entries and replaced snapshots are deleted by a {@link Sweep} with each write, and by
 * the {@link Sweeper} between them.
 */
final class LogWriter {

	private static final Logger logger = LoggerFactory.getLogger(LogWriter.class);

	private static final String UPDATE = "update omnipaxos_log set write_count = ?, header = ? "
			+ "where log_id = ? and write_count = ? and owner = ?";

	private final LentConnection lent;

	private final Connection connection;

	private final Dialect dialect;

	private LogRow row;

	private volatile boolean lost;

	/** Whether obsolete rows may be left, possibly from before the last restart. */
	private volatile boolean sweeping = true;

	/** Whether rows of a replaced snapshot are known to be left. */
	private boolean sweepingSnapshot;

	/** Bytes that the last write has added, and that no sweep has made up for. */
	private long addedBytes;

	private final EntryTable entries;

	private final SnapshotTable snapshots;

	LogWriter(LentConnection lent, Dialect dialect, LogRow row) {
		this.lent = lent;
		this.connection = lent.connection();
		this.dialect = dialect;
		this.row = row;
		this.entries = new EntryTable(this.connection, dialect, row.logId());
		this.snapshots = new SnapshotTable(this.connection, dialect, row.logId());
	}

	LogRow row() {
		return this.row;
	}

	/**
	 * Executes a plan. The data are on the disk when this method returns.
	 * @param journal generation of the journal that the row names afterwards
	 * @throws SQLException if it failed. If a new writer may succeed, this one
	 * {@link #isLost() is lost}
	 */
	void write(WritePlan plan, long journal) throws SQLException {
		JournaledHeader after = new JournaledHeader(plan.after(), journal);
		for (SnapshotChange change : plan.snapshots()) {
			if (change instanceof SnapshotChange.DropAbove drop) {
				sweepStaged(drop.number());
			}
		}
		transaction(() -> {
			apply(plan);
			update(after);
		});
		this.row = this.row.written(after);
		// The tables have to shrink under any load.
		while (this.sweeping && this.addedBytes >= Sweep.BYTES) {
			sweep();
			this.addedBytes -= Sweep.BYTES;
		}
	}

	/** Returns whether obsolete rows may be left that it can delete. For any thread. */
	boolean canSweep() {
		return this.sweeping && !this.lost;
	}

	boolean hasReplacedSnapshot() {
		return this.sweepingSnapshot;
	}

	/** Deletes some obsolete rows in a transaction of their own. */
	void sweep() throws SQLException {
		transaction(() -> {
			checkOwner();
			sweep(this.row.header());
		});
	}

	/** Deletes a snapshot that was never installed, as the next one gets its number. */
	private void sweepStaged(long installed) throws SQLException {
		Sweep last;
		do {
			Sweep sweep = new Sweep(this.connection, this.dialect);
			transaction(() -> {
				checkOwner();
				this.snapshots.sweep(sweep, installed + 1, Long.MAX_VALUE);
			});
			last = sweep;
		}
		while (last.isFull());
	}

	private void transaction(Statements statements) throws SQLException {
		this.dialect.writing(() -> {
			commit(statements);
			force();
			return this;
		});
	}

	private void commit(Statements statements) throws SQLException {
		try {
			statements.execute();
			this.connection.commit();
		}
		catch (SQLException ex) {
			if (!SqlFailures.isDatabaseClosed(ex)) {
				rollback(ex);
			}
			throw judged(ex);
		}
		catch (RuntimeException | Error ex) {
			rollback(ex);
			throw ex;
		}
	}

	private void apply(WritePlan plan) throws SQLException {
		if (plan.cuts()) {
			this.entries.cut(plan.cutAt());
		}
		this.addedBytes = this.entries.insert(plan.from(), plan.entries());
		for (SnapshotChange change : plan.snapshots()) {
			this.addedBytes += this.snapshots.apply(change);
		}
		if (this.sweeping || plan.dropBefore() > 0) {
			sweep(plan.after());
		}
	}

	private void sweep(LogHeader header) throws SQLException {
		Sweep sweep = new Sweep(this.connection, this.dialect);
		// A trim removes the snapshot, but keeps its number.
		this.snapshots.sweep(sweep, 0, header.snapshotNumber() - ((header.state().snapshot() != null) ? 1 : 0));
		this.sweepingSnapshot = sweep.isFull();
		this.entries.sweep(sweep, header.state().compactedIndex());
		this.sweeping = sweep.isFull();
	}

	private void checkOwner() throws SQLException {
		if (!Objects.equals(LogRow.lock(this.connection, this.row.name()).owner(), this.row.owner())) {
			throw replaced();
		}
	}

	private void update(JournaledHeader after) throws SQLException {
		int updated = Sql.change(this.connection, UPDATE, this.row.writeCount() + 1,
				after.toBytes(this.row.logId(), this.row.name()), this.row.logId(), this.row.writeCount(),
				this.row.owner());
		if (updated != 1) {
			throw replaced();
		}
	}

	private StorageException replaced() {
		return new StorageException(
				"Log %s was opened by another process, but can only have one owner".formatted(this.row.name()), null);
	}

	/** Forces committed data to the disk. */
	void force() throws SQLException {
		try {
			this.dialect.force(this.connection);
		}
		catch (SQLException ex) {
			throw judged(ex);
		}
	}

	/**
	 * Checks whether another connection may succeed, while this one can still be used for
	 * that.
	 */
	private SQLException judged(SQLException failure) {
		if (SqlFailures.isDatabaseClosed(failure)) {
			// There is no ownership to release.
			this.lost = true;
			return failure;
		}
		if (!SqlFailures.isPassing(failure, this.connection)) {
			return failure;
		}
		this.lost = true;
		this.lent.closeAfter(failure);
		return new SQLTransientConnectionException(failure.getMessage(), failure.getSQLState(), failure);
	}

	/**
	 * Returns whether this writer can't be used any more, because it has lost its
	 * connection.
	 */
	boolean isLost() {
		return this.lost;
	}

	private void rollback(Throwable cause) {
		try {
			this.connection.rollback();
		}
		catch (SQLException ex) {
			cause.addSuppressed(ex);
		}
	}

	/** Releases the ownership of the log, if possible, and returns the connection. */
	void release() {
		if (this.lost) {
			return;
		}
		try {
			this.dialect.writing(() -> {
				// After an Error, there may be an open transaction, which must not be
				// committed.
				this.connection.rollback();
				this.row.release(this.connection);
				this.connection.commit();
				return this.row;
			});
			this.dialect.forget(this.connection, Objects.requireNonNull(this.row.owner()));
			this.lent.close();
		}
		catch (SQLException ex) {
			this.lent.abandonAfter(ex);
			// The session ends together with its connection, which also releases the log.
			logger.warn("Returning the connection of log {} to its pool failed: {}", this.row.name(), ex.toString());
		}
	}

	@FunctionalInterface
	private interface Statements {

		void execute() throws SQLException;

	}

}
