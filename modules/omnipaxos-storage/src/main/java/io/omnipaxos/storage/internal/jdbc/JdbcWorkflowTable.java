package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Schema;
import io.omnipaxos.support.internal.shared.SqlFault;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one log in {@code omnipaxos_workflow}. No index begins with the log, so a
 * planner without statistics can't take it for selective.
 */
final class JdbcWorkflowTable implements WorkflowTable {

	private static final String UNREADABLE = "The table omnipaxos_workflow can't be read";

	private static final String UNWRITABLE = "The table omnipaxos_workflow can't be written";

	/** Has a row even if the query finds none, to tell whether a replica has answered. */
	private static final String ON_PRIMARY = "select found.*, %s as on_standby from (select 1 as one) anchor"
			+ " left join (%s) found on 1 = 1";

	/**
	 * Until PostgreSQL has analysed the table, it would read all rows for a list of IDs.
	 * The limit makes it look up each ID, and the sum rules out the other indexes.
	 */
	private static final String EACH_ID = "select %s from unnest(array[%s]) asked,"
			+ " lateral (select * from omnipaxos_workflow where id = asked and log_id + 0 = ? limit 1) one";

	private static final String LAST_OF_RANGE = "select max(id) from"
			+ " (select id from omnipaxos_workflow where id > ? order by id limit %s) found".formatted(IDS_AT_ONCE);

	private final KeptConnection connection;

	private final String cluster;

	private final long log;

	JdbcWorkflowTable(KeptConnection connection, String cluster, long log) {
		this.connection = connection;
		this.cluster = cluster;
		this.log = log;
	}

	@Override
	public @Nullable String prepare(boolean create) {
		return this.connection.write(UNWRITABLE, (session) -> objection(session, create)).orElse(null);
	}

	private Optional<String> objection(Session session, boolean create) throws SQLException {
		if (session.sql() == SharedSql.POSTGRESQL && !Set.of("UTF8", "SQL_ASCII")
			.contains(Sql.row(session.connection(), "show server_encoding", (row) -> row.getString(1)))) {
			return Optional.of("The table omnipaxos_workflow needs a database with the encoding UTF8");
		}
		String script = "Run the script %s: see docs/reference/sql-schemas.md".formatted(session.script());
		try {
			Schema schema = Schema.of(session.connection());
			if (!schema.has(NAME)) {
				if (!create) {
					return Optional.of("The table omnipaxos_workflow is missing. Restore it from a backup");
				}
				schema.create(NAME);
			}
			session.change("insert into omnipaxos_workflow select * from omnipaxos_workflow where 1 = 0");
			session.change("update omnipaxos_workflow set revision = 0 where 1 = 0");
			session.change("delete from omnipaxos_workflow where 1 = 0");
			return Optional.empty();
		}
		catch (SQLException ex) {
			if (SqlFault.of(ex).isOutage()) {
				throw ex;
			}
			return Optional.of(("This application can't create or use the table omnipaxos_workflow (%s). %s, and"
					+ " grant SELECT, INSERT, UPDATE and DELETE on the table")
				.formatted(String.valueOf(ex.getMessage()).lines().findFirst().orElse(""), script));
		}
	}

	@Override
	public void write(List<WorkflowRow> rows, long deadline) {
		if (rows.isEmpty()) {
			return;
		}
		this.connection.write(UNWRITABLE, (session) -> {
			// Writers that lock their rows in the same order can't deadlock.
			List<List<@Nullable Object>> values = rows.stream()
				.sorted(Comparator.comparing((row) -> row.head().id()))
				.map((row) -> WorkflowColumns.values(session.sql(), row, this.log, this.cluster, deadline))
				.toList();
			return Sql.change(session.connection(), WorkflowColumns.upsert(session.sql(), rows.size()),
					WorkflowColumns.parameters(session, values));
		});
	}

	@Override
	public List<Head> heads(Collection<String> ids) {
		return ids.isEmpty() ? List.of() : this.connection.read(UNREADABLE, (session) -> onPrimary(session,
				lookUp(session, WorkflowColumns.HEAD, ids), "", (row) -> WorkflowColumns.head(session.sql(), row)));
	}

	@Override
	public List<WorkflowRow> rows(Collection<String> ids) {
		return ids.isEmpty() ? List.of() : this.connection.read(UNREADABLE, (session) -> onPrimary(session,
				lookUp(session, WorkflowColumns.ROW, ids), "", (row) -> WorkflowColumns.row(session.sql(), row)));
	}

	@Override
	public List<Head> line(String line, long place, String id, long until, int most) {
		return this.connection.read(UNREADABLE, (session) -> {
			// For an equality, MariaDB would read the line from its beginning.
			Clause where = (session.sql() == SharedSql.MYSQL)
					? new Clause("log_id >= ? and log_id <= ? and line >= ? and line <= ?",
							List.of(this.log, this.log, line, line))
					: ofLog().and("line = ?", line);
			where = where.and("place <= ?", until);
			// Each server begins in the middle of its index for another of these forms.
			where = (session.sql() == SharedSql.POSTGRESQL)
					? where.and("(place, id) > (?, ?)", place, WorkflowColumns.escape(id))
					: where.and("place >= ? and (place > ? or id > ?)", place, place, WorkflowColumns.escape(id));
			return onPrimary(session, where.first("line, log_id, place, id", most).select(WorkflowColumns.HEAD),
					" order by place, id", (row) -> WorkflowColumns.head(session.sql(), row));
		});
	}

	private static <T> List<T> onPrimary(Session session, Clause query, String order, Sql.Row<T> reader)
			throws SQLException {
		return session.<Optional<T>>rows(ON_PRIMARY.formatted(session.sql().standby(), query.text()) + order, (row) -> {
			if (row.getBoolean("on_standby")) {
				throw KeptConnection.standby();
			}
			return (row.getString(1) != null) ? Optional.of(reader.read(row)) : Optional.empty();
		}, query.values().toArray()).stream().flatMap(Optional::stream).toList();
	}

	@Override
	public List<Head> page(Selection selection, String after, int most) {
		return heads(selected(selection).and("id > ?", WorkflowColumns.escape(after)).first("id", most));
	}

	@Override
	public List<Head> started(Selection selection, long first, long last, int most) {
		SharedSql sql = this.connection.read(UNREADABLE, Session::sql);
		// H2 only uses an index for an order from its first column, and MariaDB then
		// sorts.
		String order = (sql == SharedSql.MYSQL) ? "started_at %s" : "state %1$s, log_id %1$s, started_at %1$s";
		return heads(selected(selection)
			.and("started_at between ? and ?", WorkflowColumns.time(sql, Math.min(first, last)),
					WorkflowColumns.time(sql, Math.max(first, last)))
			.first(order.formatted((first > last) ? "desc" : "asc"), most));
	}

	private List<Head> heads(Clause where) {
		return this.connection.read(UNREADABLE, (session) -> session.rows(where.select(WorkflowColumns.HEAD).text(),
				(row) -> WorkflowColumns.head(session.sql(), row), where.values().toArray()));
	}

	@Override
	public int count(Selection selection, int most) {
		Clause some = selected(selection).select("1 as one");
		return this.connection.read(UNREADABLE,
				(session) -> Sql.row(session.connection(),
						"select count(*) from (%s limit %s) found".formatted(some.text(), most), (row) -> row.getInt(1),
						some.values().toArray()));
	}

	@Override
	public boolean deleteEnded(Duration retention, long now) {
		long time = this.connection.read(UNREADABLE,
				(session) -> Sql.row(session.connection(), "select " + session.sql().now(), (row) -> row.getLong(1)));
		long until = Math.min(now, time) - retention.toMillis();
		List<String> ids = line(WorkflowRow.ENDED, Long.MIN_VALUE, "", until, IDS_AT_ONCE).stream()
			.map(Head::id)
			.toList();
		// An ID may have been used again meanwhile.
		return !ids.isEmpty() && delete(withIds(ids).and("ended_at is not null and place <= ?", until)) == IDS_AT_ONCE;
	}

	/** On PostgreSQL, a query that fails would end the caller's transaction. */
	static boolean isReadable(KeptConnection connection) {
		return connection.read(UNREADABLE, (session) -> {
			try {
				return (session.sql() == SharedSql.POSTGRESQL)
						? Sql.isTrue(session.connection(), "select has_table_privilege(to_regclass(?), 'select')", NAME)
						: Schema.of(session.connection()).has(NAME);
			}
			catch (SQLException ex) {
				if (SqlFault.of(ex) == SqlFault.DENIED) {
					return false;
				}
				throw ex;
			}
		});
	}

	/**
	 * Deletes the rows of any log that meet a condition with one parameter. Each
	 * statement covers a range of IDs, so that it ends within its timeout.
	 */
	static void deleteAll(KeptConnection connection, String condition, Object value) {
		Optional<String> next = isReadable(connection) ? Optional.of("") : Optional.empty();
		while (next.isPresent()) {
			String after = next.get();
			next = connection.write(UNWRITABLE, (session) -> {
				Optional<String> last = Sql.row(session.connection(), LAST_OF_RANGE,
						(row) -> Optional.ofNullable(row.getString(1)), after);
				if (last.isPresent()) {
					session.change("delete from omnipaxos_workflow where id > ? and id <= ? and " + condition, after,
							last.get(), value);
				}
				return last;
			});
		}
	}

	private int delete(Clause where) {
		return this.connection.write(UNWRITABLE, (session) -> session
			.change("delete from omnipaxos_workflow where " + where.text(), where.values().toArray()));
	}

	private Clause ofLog() {
		return new Clause("log_id = ?", List.of(this.log));
	}

	private Clause lookUp(Session session, String columns, Collection<String> ids) {
		if (session.sql() != SharedSql.POSTGRESQL) {
			return withIds(ids).select(columns);
		}
		List<Object> values = Stream
			.<Object>concat(ids.stream().distinct().map(WorkflowColumns::escape), Stream.of(this.log))
			.toList();
		return new Clause(EACH_ID.formatted(columns, marks(values.size() - 1)), values);
	}

	private static String marks(int count) {
		return String.join(", ", Collections.nCopies(count, "?"));
	}

	private Clause withIds(Collection<String> ids) {
		return ofLog().and("id in (%s)".formatted(marks(ids.size())),
				ids.stream().map(WorkflowColumns::escape).toArray());
	}

	private Clause selected(Selection selection) {
		String prefix = WorkflowColumns.escape(selection.prefix());
		Clause where = ofLog().andIs("state", selection.state())
			.andIs("method", selection.method())
			.andIs("step", selection.step());
		Readiness readiness = selection.readiness();
		if (readiness != null) {
			where = readiness.ready() ? where.and("(step is null or place <= ?)", readiness.time()) : where
				.and("step is not null and (place > ? or line like ?)", readiness.time(), WorkflowRow.BACKLOG + "%");
		}
		return prefix.isEmpty() ? where
				: where.and("id >= ? and id like ? escape '!'", prefix, prefix.replaceAll("[!%_]", "!$0") + "%");
	}

	@Override
	public void close() {
		this.connection.close();
	}

	/** A condition or a query, with its parameters. */
	private record Clause(String text, List<Object> values) {

		Clause and(String condition, Object... more) {
			return new Clause(this.text + " and " + condition,
					Stream.concat(this.values.stream(), Stream.of(more)).toList());
		}

		Clause andIs(String column, @Nullable String name) {
			return (name != null) ? and(column + " = ?", WorkflowColumns.escape(name)) : this;
		}

		Clause first(String order, int most) {
			return new Clause("%s order by %s limit %s".formatted(this.text, order, most), this.values);
		}

		Clause select(String columns) {
			return new Clause("select %s from omnipaxos_workflow where %s".formatted(columns, this.text), this.values);
		}

	}

}
