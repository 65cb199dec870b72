package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.WritePlan;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.omnipaxos.storage.internal.format.JournaledHeader.NO_JOURNAL;

/**
 * The write-ahead journal that H2 lacks. A log alternates between two states:
 * <ul>
 * <li>The tables are complete, and the file does not matter. The next append begins a
 * generation of the file, and its commit names that generation in the log's row.
 * <li>The row names a generation, so no release starts from the tables alone. Appends are
 * only synced to the file. A checkpoint commits them together after a second, or before a
 * write that the file can't take.
 * </ul>
 * So the tables also take over if the file fails. Thread-safe.
 */
final class Journal {

	private static final Logger logger = LoggerFactory.getLogger(Journal.class);

	/** Runs a checkpoint when it is due. */
	static final Executor AFTER_A_SECOND = DaemonThread.after(1, TimeUnit.SECONDS);

	/** For a larger write, a commit costs less than writing the entries twice. */
	private static final int MAX_WRITE_BYTES = JournalFile.BYTES / 8;

	private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final TableWriter tables;

	private final DatabaseFile database;

	private final Executor checkpoints;

	private final Path path;

	/**
	 * Entries that the tables lack. Readers only lock this list, and so wait for no disk.
	 */
	private final List<EntryBlock> tail = new ArrayList<>();

	private @Nullable JournalFile file;

	private long retryAt = System.nanoTime();

	private LogHeader latest;

	/** Number of writes in this generation of the file. */
	private int writes;

	/** After a failed commit, it is unknown which generation the row names. */
	private @Nullable Throwable failure;

	/** Creates a journal in front of tables that are complete. */
	Journal(TableWriter tables, DatabaseFile database, Executor checkpoints) {
		this.tables = tables;
		this.database = database;
		this.checkpoints = checkpoints;
		this.path = database.journal();
		this.latest = tables.row().header();
	}

	/** Executes a plan. It is on the disk when this method returns. */
	synchronized void write(WritePlan plan) {
		unlessFailed(() -> {
			boolean suitable = isSuitable(plan);
			if (!(suitable && append(plan))) {
				checkpoint();
				this.tables.write(plan, suitable ? begin() : NO_JOURNAL);
			}
			this.latest = plan.after();
		});
	}

	/** An empty log stays in the tables, which alone have to show whether it was used. */
	private static boolean isSuitable(WritePlan plan) {
		return !plan.cuts() && plan.dropBefore() == 0 && plan.snapshots().isEmpty()
				&& plan.after().state().acceptedIndex() > 0 && Entry.sizeOf(plan.entries()) <= MAX_WRITE_BYTES;
	}

	/** Returns whether the file has taken the plan. */
	private boolean append(WritePlan plan) {
		LogRow row = this.tables.row();
		if (this.file == null || !row.namesJournal()) {
			return false;
		}
		List<EntryBlock> block = EntryBlock.of(plan.from(), plan.entries(), Integer.MAX_VALUE);
		try {
			if (!this.file.append(new JournalFile.Write(Payload.of(plan.after().toBytes(row.logId(), row.name())),
					block.isEmpty() ? Payload.EMPTY : Payload.of(block.get(0).bytes())))) {
				return false;
			}
		}
		catch (IOException ex) {
			suspend(ex);
			return false;
		}
		synchronized (this.tail) {
			this.tail.addAll(block);
		}
		this.database.note(row.writeCount(), ++this.writes, plan.after().state());
		return true;
	}

	/** Returns a new generation, if the file works. */
	private long begin() {
		if (System.nanoTime() - this.retryAt < 0) {
			return NO_JOURNAL;
		}
		try {
			if (this.file == null) {
				this.file = JournalFile.create(this.path, this.database.path());
			}
			long generation = this.file.begin();
			this.checkpoints.execute(() -> end(generation));
			return generation;
		}
		catch (IOException ex) {
			suspend(ex);
			return NO_JOURNAL;
		}
	}

	private void suspend(IOException cause) {
		logger.warn("Can't write {}. For a minute, writes go directly to the tables, which is slower: {}", this.path,
				cause.getMessage());
		this.retryAt = System.nanoTime() + RETRY_NANOS;
		checkpoint();
		closeFile(true);
	}

	private synchronized void end(long generation) {
		if (this.failure == null && this.tables.row().journal() == generation) {
			try {
				unlessFailed(this::checkpoint);
			}
			catch (RuntimeException ex) {
				logger.error("The latest writes are only in {}. Keep that file, because the next start needs it",
						this.path, ex);
			}
		}
	}

	private void checkpoint() {
		if (this.tables.row().namesJournal()) {
			this.tables.checkpoint(this.tail, this.latest);
			synchronized (this.tail) {
				this.tail.clear();
			}
			this.writes = 0;
		}
	}

	private void unlessFailed(Runnable step) {
		if (this.failure != null) {
			throw new StorageException("Log %s can't be written until the node restarts: %s"
				.formatted(this.tables.row().name(), this.failure.getMessage()), this.failure);
		}
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			this.failure = ex;
			throw ex;
		}
	}

	/** Returns the blocks with those entries of a range that the tables lack. */
	List<EntryBlock> tail(long from, long to) {
		synchronized (this.tail) {
			return this.tail.stream().filter((block) -> block.end() > from && block.first() < to).toList();
		}
	}

	/** Completes the tables. If that fails, the file stays for the next start. */
	synchronized void close() {
		end(this.tables.row().journal());
		closeFile(this.failure == null);
		this.failure = new IllegalStateException("it is closed");
	}

	private void closeFile(boolean delete) {
		JournalFile open = this.file;
		this.file = null;
		try {
			if (open != null) {
				open.close();
			}
			if (delete) {
				Disk.delete(this.path);
			}
		}
		catch (IOException ex) {
			logger.warn("Can't close or delete {}: {}", this.path, ex.getMessage());
		}
	}

}
