package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.JournaledHeader;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.format.WritePlan;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns a log, and writes its tables with one {@link LogWriter} after the other. Writes
 * are numbered, so that the next connection shows whether the previous attempt succeeded.
 * Thread-safe.
 */
final class TableWriter {

	private static final Logger logger = LoggerFactory.getLogger(TableWriter.class);

	private final Database database;

	private final LogOwnership ownership;

	private final @Nullable DatabaseFile file;

	private final String failure;

	private volatile LogWriter writer;

	/**
	 * Whether the sweeps wait for a write to succeed. One that has failed may have left
	 * an open transaction, which a sweep would commit.
	 */
	private volatile boolean resting;

	/** Claims a log whose owner no longer exists, and creates the log if necessary. */
	TableWriter(Database database, NodeIdentity identity, String log) {
		this.database = database;
		this.ownership = new LogOwnership(database, log);
		this.writer = database.undisturbed(this.ownership::claim);
		Path path = database.dialect().file();
		this.file = (path != null) ? new DatabaseFile(path, identity, row().logId()) : null;
		this.failure = "Log %s can't be written".formatted(log);
	}

	LogRow row() {
		return this.writer.row();
	}

	/** Returns the file of the database, if this process writes it. */
	@Nullable DatabaseFile file() {
		return this.file;
	}

	/**
	 * Executes a plan. The data are on the disk when this method returns.
	 * @param journal generation of the journal that takes the next writes, or
	 * {@link JournaledHeader#NO_JOURNAL}
	 */
	synchronized void write(WritePlan plan, long journal) {
		long target = row().writeCount() + 1;
		try {
			if (this.file != null) {
				this.file.checkIsThere();
			}
			this.database.patiently(this.failure, () -> {
				attempt(plan, journal, target);
				return target;
			});
			this.resting = false;
		}
		catch (RuntimeException | Error ex) {
			this.resting = true;
			throw ex;
		}
		if (this.file != null) {
			this.file.note(target, 0, plan.after().state());
		}
	}

	/** Writes the plan, unless a previous attempt has succeeded without confirmation. */
	private void attempt(WritePlan plan, long journal, long target) throws SQLException {
		if (this.writer.isLost()) {
			this.writer = this.ownership.reclaim();
			if (this.file != null) {
				this.file.reopened();
			}
		}
		long count = row().writeCount();
		if (count == target) {
			this.writer.force();
		}
		else if (count == target - 1) {
			this.writer.write(plan, journal);
		}
		else {
			throw new StorageException(
					"%s: write %s was expected, and %s was found".formatted(this.failure, target, count), null);
		}
	}

	/**
	 * Stores what a journal has, and that the tables are complete again.
	 * @param blocks entries after the end of the tables
	 * @param after the latest header
	 */
	void checkpoint(List<EntryBlock> blocks, LogHeader after) {
		List<Entry> entries = new ArrayList<>();
		blocks.forEach((block) -> entries.addAll(block.before(block.end())));
		long end = row().header().state().acceptedIndex();
		write(new WritePlan(0, WritePlan.NOWHERE, end, entries, List.of(), after, null), JournaledHeader.NO_JOURNAL);
	}

	/** Returns whether {@link #sweep} has something to do. Waits for no write. */
	boolean canSweep() {
		return !this.resting && this.writer.canSweep();
	}

	/**
	 * Deletes some obsolete rows. After a failure, the next write continues with them,
	 * and finds out whether the database still works.
	 */
	synchronized void sweep() {
		if (!canSweep()) {
			return;
		}
		this.resting = true;
		try {
			this.writer.sweep();
			this.resting = false;
		}
		catch (SQLException | RuntimeException ex) {
			logger.warn("Log {} keeps some compacted rows until its next write or start: {}", row().name(),
					(ex instanceof SQLException sql) ? SqlFailures.reasonOf(sql) : ex.toString());
		}
	}

	/**
	 * Deletes the rest of a replaced snapshot, which may have data that were erased.
	 */
	synchronized void eraseReplacedSnapshot() {
		while (canSweep() && this.writer.hasReplacedSnapshot()) {
			sweep();
		}
	}

	/** Releases the ownership of the log, and returns the connection. */
	synchronized void close() {
		this.resting = true;
		this.writer.release();
		if (this.file != null) {
			this.file.close();
		}
	}

}
