package io.omnipaxos.storage.internal.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/** Appends to the table of batches, and reads it. */
final class SharedBatches {

	/** Maximum number of batches in a page. More than an anchor has. */
	private static final int PAGE_ROWS = 4 * Anchor.WINDOW;

	/** A larger batch takes a second query, which keeps the page within its limit. */
	private static final int INLINE_BYTES = 16 << 10;

	private static final int PAGE_BYTES = PAGE_ROWS * INLINE_BYTES;

	/** Scanning so many rows takes about as long as the rest of a statement. */
	private static final int REPLAN_BATCHES = 500;

	private static final String ANALYZED_WHEN_SMALL = "select reltuples between 0 and 2000 from pg_class"
			+ " where oid = 'omnipaxos_shared_batch'::regclass";

	private static final String INTO = " into omnipaxos_shared_batch"
			+ " (log_id, batch_position, previous_position, mark, data) ";

	/** Takes the position after the last batch. If there is a gap, this fills it. */
	private static final String NEXT = """
			select log_id, 1 + %1$s, %1$s, ?, ?
			from omnipaxos_shared_batch where log_id = ? and batch_position >= ?
			and not exists (select 1 from omnipaxos_shared_log where log_id = ? and moved is not null)
			group by log_id having sum(case when batch_position <= ? then mark end) = ?""".formatted(
			"case when count(*) = max(batch_position) - min(batch_position) + 1 then max(batch_position) else ? end");

	/** Locks the batches from the anchor on, so that writers wait in a queue. */
	private static final String QUEUED = "(" + NEXT + " for update)";

	/**
	 * Skips the positions that others are writing, so that their commits share a flush.
	 * The advisory lock ends with the statement, and only avoids waiting: the primary key
	 * decides who gets a position. The commit is synchronous, whatever the session says.
	 */
	private static final String FIRST_FREE = """
			select a.log_id, run.previous + free.step, run.previous, ?, ?
			from (select log_id, max(batch_position) as anchor
				from (select log_id, batch_position, mark from omnipaxos_shared_batch
					where %1$s order by batch_position limit %2$s) marks
				where not exists (select 1 from omnipaxos_shared_log where log_id = (select ?) and moved is not null)
				group by log_id having sum(mark) = ?) a
			cross join lateral (select batch_position as previous from omnipaxos_shared_batch b
				where log_id = a.log_id and batch_position >= a.anchor
				and (select 1 from omnipaxos_shared_batch
					where log_id = a.log_id and batch_position = b.batch_position + 1) is null
				order by batch_position limit 1) run
			cross join lateral (select step from generate_series(1, %2$s) step
				where case when step = 1 or (select 1 from omnipaxos_shared_batch
						where log_id = a.log_id and batch_position = run.previous + step) is null
					then pg_try_advisory_xact_lock(a.log_id + run.previous + step) else false end
				limit 1) free
			where current_setting('synchronous_commit') <> 'off' or set_config('synchronous_commit', 'on', true) = 'on'"""
		.formatted(SharedSql.POSTGRESQL.batchRange(), Anchor.WINDOW);

	private static final String PAGE = """
			(select log_id, batch_position, previous_position, mark, octet_length(data),
				case when %s then data end, %s
			from omnipaxos_shared_batch where %s order by batch_position limit %s)""";

	private static final Map<SharedSql, String> PAGES = Stream.of(SharedSql.values())
		.collect(Collectors.toUnmodifiableMap((sql) -> sql,
				(sql) -> pageOf(sql, "batch_position > ? and octet_length(data) <= " + INLINE_BYTES)));

	/**
	 * The server commits only after it has sent this page. So the page has to fit into
	 * the buffers of a socket, or a frozen instance would keep its position and block
	 * all. The further a batch is from the anchor, the less data it may have here.
	 */
	private static final String PAGE_BEFORE_COMMIT = pageOf(SharedSql.POSTGRESQL,
			"octet_length(data) * (batch_position - ?) between 1 and " + INLINE_BYTES);

	private SharedBatches() {
	}

	private static String pageOf(SharedSql sql, String withData) {
		return PAGE.formatted(withData, sql.standby(), sql.batchRange(), PAGE_ROWS);
	}

	static boolean begin(Session session, long log) throws SQLException {
		return session.insert("insert" + INTO + "values (?, 0, 0, ?, ?)", log, Anchor.origin(log).sum(), new byte[0]);
	}

	/**
	 * Writes the batches of all logs with one commit, if they fit into a statement. A
	 * conflict of one spares the others.
	 */
	static int append(Session session, List<Append> batches) throws SQLException {
		int rows = 0;
		for (List<Append> some : session.packets().divide(inLockOrder(batches))) {
			rows += switch (session.sql()) {
				case POSTGRESQL -> session.change(firstFree(some.size()), firstFreeParameters(some).toArray());
				case MYSQL -> session.change("insert ignore" + INTO + union(QUEUED, some.size()),
						some.stream().flatMap(SharedBatches::nextParameters).toArray());
				case H2 -> appendEach(session, some);
			};
		}
		return rows;
	}

	/**
	 * PostgreSQL takes both statements at once, and commits after the second. That has
	 * its own snapshot, so it shows if the anchor was deleted while the first one ran.
	 */
	static List<Page> appendAndRead(Session session, List<Append> batches, List<Anchor> anchors) throws SQLException {
		return pages(session, anchors,
				Sql.lastRows(session.connection(),
						firstFree(batches.size()) + "; " + union(PAGE_BEFORE_COMMIT, anchors.size()), Row::read,
						Stream.concat(firstFreeParameters(inLockOrder(batches)), pageParameters(anchors)).toArray()));
	}

	private static int appendEach(Session session, List<Append> batches) throws SQLException {
		int rows = 0;
		for (Append batch : batches) {
			rows += appendAtEnd(session, nextParameters(batch).toArray()) ? 1 : 0;
		}
		return rows;
	}

	/** H2 has no queue. A writer that has lost a position tries the next one at once. */
	private static boolean appendAtEnd(Session session, Object[] parameters) throws SQLException {
		for (int attempt = 0; attempt < Anchor.WINDOW; attempt++) {
			if (session.insertUnlessTaken("insert" + INTO + NEXT, parameters) >= 0) {
				return true;
			}
		}
		return false;
	}

	/** Writers that take their locks in the same order can't deadlock. */
	private static List<Append> inLockOrder(List<Append> batches) {
		return batches.stream().sorted(Comparator.comparingLong((one) -> one.after().log())).toList();
	}

	private static String firstFree(int batches) {
		return "insert" + INTO + union(FIRST_FREE, batches) + " on conflict do nothing";
	}

	private static Stream<Object> firstFreeParameters(List<Append> batches) {
		return batches.stream().flatMap((batch) -> {
			Anchor after = batch.after();
			return Stream.of(batch.mark(), data(batch), after.log(), after.first(), after.position(), after.log(),
					after.sum());
		});
	}

	private static Stream<Object> nextParameters(Append batch) {
		Anchor after = batch.after();
		long read = after.position();
		return Stream.of(read, read, batch.mark(), data(batch), after.log(), after.first(), after.log(), read,
				after.sum());
	}

	private static byte[] data(Append batch) {
		return batch.entries().isEmpty() ? new byte[0]
				: EntryBlock.of(0, batch.entries(), Integer.MAX_VALUE).get(0).bytes();
	}

	private static String union(String select, int times) {
		return String.join(" union all ", Collections.nCopies(times, select));
	}

	static List<Page> read(Session session, List<Anchor> anchors) throws SQLException {
		return pages(session, anchors,
				session.rows(pageQuery(session, anchors), Row::read, pageParameters(anchors).toArray()));
	}

	private static String pageQuery(Session session, List<Anchor> anchors) {
		return union(Objects.requireNonNull(PAGES.get(session.sql())), anchors.size());
	}

	/** The range has every batch that can follow a gap in the page. */
	private static Stream<Object> pageParameters(List<Anchor> anchors) {
		return anchors.stream()
			.flatMap((one) -> Stream.of(one.position(), one.log(), one.first(),
					one.first() + PAGE_ROWS + Anchor.WINDOW));
	}

	private static List<Page> pages(Session session, List<Anchor> anchors, List<Row> rows) throws SQLException {
		// Without a row, nothing has shown that this is not a replica that is behind.
		if (rows.isEmpty() && Sql.isTrue(session.connection(), "select " + session.sql().standby())) {
			throw KeptConnection.standby();
		}
		List<Page> pages = new ArrayList<>();
		for (Anchor anchor : anchors) {
			pages.add(page(session, anchor,
					rows.stream()
						.filter((row) -> row.log == anchor.log())
						.sorted(Comparator.comparingLong((row) -> row.position))
						.toList()));
		}
		if (session.sql() == SharedSql.POSTGRESQL) {
			replanIfGrown(session, anchors, rows);
		}
		return pages;
	}

	/**
	 * PostgreSQL keeps the plans that it made for a table with a few rows, which scan all
	 * of it, until its next analysis. That may take a minute. Other plans are kept: if a
	 * new one costs more than the earlier ones, the server plans each execution for a
	 * while.
	 */
	private static void replanIfGrown(Session session, List<Anchor> anchors, List<Row> rows) throws SQLException {
		long added = rows.stream()
			.filter((row) -> anchors.stream().anyMatch((one) -> one.log() == row.log && one.position() < row.position))
			.count();
		if (session.batchesSincePlans().addAndGet(added) >= REPLAN_BATCHES) {
			session.batchesSincePlans().set(0);
			if (Sql.isTrue(session.connection(), ANALYZED_WHEN_SMALL)) {
				session.change("discard plans");
			}
		}
	}

	private static Page page(Session session, Anchor anchor, List<Row> rows) throws SQLException {
		Map<Long, byte[]> large = large(session, anchor, rows);
		List<Batch> batches = new ArrayList<>();
		for (Row row : rows) {
			byte[] data = (row.position <= anchor.position() || row.size == 0) ? new byte[0]
					: (row.data != null) ? row.data : large.get(row.mark);
			if (data == null) {
				return new Page(batches, true);
			}
			batches.add(new Batch(row.position, row.previous, row.mark, entries(row, data)));
		}
		return new Page(batches, rows.size() == PAGE_ROWS);
	}

	/** Returns the data of the first batches that came without it, by their marks. */
	private static Map<Long, byte[]> large(Session session, Anchor anchor, List<Row> rows) throws SQLException {
		List<Long> positions = new ArrayList<>();
		long bytes = 0;
		for (Row row : rows) {
			if (row.position > anchor.position() && row.size > 0 && row.data == null && bytes < PAGE_BYTES) {
				positions.add(row.position);
				bytes += row.size;
			}
		}
		if (positions.isEmpty()) {
			return Map.of();
		}
		return session
			.rows("select mark, data from omnipaxos_shared_batch where log_id = ? and batch_position between ? and ?",
					(row) -> Map.entry(row.getLong(1), row.getBytes(2)), anchor.log(), positions.get(0),
					positions.get(positions.size() - 1))
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	private static List<Entry> entries(Row row, byte[] data) {
		if (data.length == 0) {
			return List.of();
		}
		try {
			EntryBlock block = EntryBlock.stored(0, data);
			return block.before(block.end());
		}
		catch (StorageException ex) {
			throw SharedFormat.damaged(
					"omnipaxos_shared_batch with log_id %s and batch_position %s".formatted(row.log, row.position));
		}
	}

	/** A row, without its data if they were read before or are large. */
	private static final class Row {

		private final long log;

		private final long position;

		private final long previous;

		private final long mark;

		private final int size;

		private final byte @Nullable [] data;

		private Row(ResultSet row) throws SQLException {
			this.log = row.getLong(1);
			this.position = row.getLong(2);
			this.previous = row.getLong(3);
			this.mark = row.getLong(4);
			this.size = row.getInt(5);
			this.data = row.getBytes(6);
		}

		static Row read(ResultSet row) throws SQLException {
			if (row.getBoolean(7)) {
				throw KeptConnection.standby();
			}
			return new Row(row);
		}

	}

}
