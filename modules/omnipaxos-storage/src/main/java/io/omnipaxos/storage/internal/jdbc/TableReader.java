package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.EntryGatherer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log with a connection for each read, so that reads and writes do not wait for
 * each other.
 */
final class TableReader {

	private final Database database;

	private final int logId;

	private final String what;

	private final @Nullable Journal journal;

	/**
	 * Counts the starts and ends of writes that truncate the log, so it is odd while one
	 * is running. A concurrent read may have returned entries that are being removed.
	 */
	private final AtomicLong cuts = new AtomicLong();

	TableReader(Database database, LogRow row, @Nullable Journal journal) {
		this.journal = journal;
		this.database = database;
		this.logId = row.logId();
		this.what = "Log %s can't be read".formatted(row.name());
	}

	/** Runs a write that truncates the log. */
	void cutting(Runnable write) {
		this.cuts.incrementAndGet();
		try {
			write.run();
		}
		finally {
			this.cuts.incrementAndGet();
		}
	}

	/**
	 * The journal is asked first, because its entries may move to the tables at any time.
	 */
	List<Entry> entries(long from, long to, long maxBytes) {
		long cutsBefore = this.cuts.get();
		List<EntryBlock> tail = (this.journal != null) ? this.journal.tail(from, to) : List.of();
		boolean onlyTail = !tail.isEmpty() && tail.get(0).first() <= from;
		EntryGatherer found = onlyTail ? new EntryGatherer(from, to, maxBytes) : fromTables(from, to, maxBytes);
		if (onlyTail || (cutsBefore % 2 == 0 && this.cuts.get() == cutsBefore)) {
			take(tail, found);
		}
		return found.entries();
	}

	private EntryGatherer fromTables(long from, long to, long maxBytes) {
		return this.database.read(this.what, (connection) -> {
			EntryGatherer wanted = new EntryGatherer(from, to, maxBytes);
			gather(connection, wanted, to);
			return wanted;
		});
	}

	/**
	 * Reads one page after the other. Stops if the log was truncated, because the next
	 * page may not fit the previous ones.
	 */
	private void gather(Connection connection, EntryGatherer wanted, long to) throws SQLException {
		EntryTable table = new EntryTable(connection, this.database.dialect(), this.logId);
		long cutsBefore = this.cuts.get();
		PageSize size = PageSize.first();
		List<EntryBlock> page = table.blockOf(wanted.next());
		while (take(page, wanted) && cutsBefore % 2 == 0) {
			size = size.next(page, wanted.room());
			page = table.blocks(wanted.next(), to, size);
			if (this.cuts.get() != cutsBefore) {
				return;
			}
		}
	}

	/** Returns whether the page had any content, and more is needed. */
	private static boolean take(List<EntryBlock> page, EntryGatherer wanted) {
		long before = wanted.next();
		page.forEach((block) -> block.giveTo(wanted));
		return wanted.next() > before && !wanted.isFull();
	}

	Payload snapshot(long number, long offset, int size) {
		return this.database.read(this.what,
				(connection) -> new SnapshotTable(connection, this.database.dialect(), this.logId).read(number, offset,
						size));
	}

}
