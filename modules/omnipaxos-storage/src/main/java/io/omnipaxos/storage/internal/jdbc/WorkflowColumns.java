package io.omnipaxos.storage.internal.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import org.jspecify.annotations.Nullable;

/** How a {@link WorkflowRow} is written to the columns of its table, and read. */
final class WorkflowColumns {

	static final String HEAD = "id, method, state, started_at, revision, line, place, data_length";

	static final String ROW = HEAD + ", step, argument, outcome, steps, data";

	/** MySQL assigns in this order, and compares with the revision until the end. */
	private static final List<String> CHANGING = List.of("method", "state", "started_at", "ended_at", "argument",
			"outcome", "steps", "step", "line", "place", "data_length", "data", "revision");

	private static final String ALL = "id, log_id, cluster_name, " + String.join(", ", CHANGING);

	/** H2 can't infer the types of parameters in a table of values. */
	private static final String H2_VALUES = "(?::varchar, ?::bigint, ?::varchar, ?::varchar, ?::varchar,"
			+ " ?::timestamp(3) with time zone, ?::timestamp(3) with time zone, ?::varchar, ?::varchar, ?::varchar,"
			+ " ?::varchar, ?::varchar, ?::bigint, ?::integer, ?::varchar, case when %s < ?::bigint then ?::bigint end)";

	/**
	 * With an array for each column, PostgreSQL plans one short statement for any number
	 * of rows. After the deadline, the revision is no number. For a null, the error would
	 * quote the row.
	 */
	private static final String ARRAYS = """
			select %s, (case when %%s < deadline then revision else 'the deadline has passed' end)::bigint
			from unnest(?, ?::bigint[], ?, ?, ?, ?::timestamptz[], ?::timestamptz[], ?, ?, ?, ?, ?, ?::bigint[],
			?::integer[], ?, ?::bigint[], ?) fresh (%1$s, deadline, revision)"""
		.formatted(ALL.replace(", revision", ""));

	/**
	 * Without its strict mode, MySQL takes the null for zero. An overflow always fails.
	 */
	private static final String MYSQL_VALUES = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
			+ " case when %s < ? then ? else ~0 + 1 end)";

	/** Unicode reserves this character for such internal uses. */
	private static final String ESCAPE = "\uffff";

	/** PostgreSQL refuses the character zero, and UTF-8 has no half of a pair. */
	private static final Pattern UNSTORABLE = Pattern.compile("[\\x00\\p{Cs}" + ESCAPE + "]");

	private static final Pattern UNSTORABLE_IN_JSON = Pattern.compile("\\p{Cs}");

	private static final Pattern ESCAPED = Pattern.compile(ESCAPE + ".");

	/** Added to any of those characters, it gives one that can be stored. */
	private static final int SHIFT = 0x800;

	private WorkflowColumns() {
	}

	/** Returns the statement that takes the {@link #parameters} of so many rows. */
	static String upsert(SharedSql sql, int rows) {
		String row = ((sql == SharedSql.H2) ? H2_VALUES : MYSQL_VALUES).formatted(sql.now());
		String values = (sql == SharedSql.POSTGRESQL) ? ARRAYS.formatted(sql.now())
				: "values " + String.join(", ", Collections.nCopies(rows, row));
		String insert = "insert into omnipaxos_workflow (%s) %s".formatted(ALL, values);
		return switch (sql) {
			case POSTGRESQL ->
				"%s on conflict (id, log_id) do update set %s where omnipaxos_workflow.revision < excluded.revision"
					.formatted(insert, assignments((column) -> "excluded." + column));
			case MYSQL -> "%s on duplicate key update %s".formatted(insert,
					assignments("if(revision < values(revision), values(%1$s), %1$s)"::formatted));
			case H2 -> """
					merge into omnipaxos_workflow known using (%s) fresh (%s)
					on known.id = fresh.id and known.log_id = fresh.log_id
					when matched and (known.revision < fresh.revision) is not false then update set %s
					when not matched then insert (%2$s) values (fresh.%s)""".formatted(values, ALL,
					assignments((column) -> "fresh." + column), ALL.replace(", ", ", fresh."));
		};
	}

	private static String assignments(UnaryOperator<String> value) {
		return CHANGING.stream()
			.map((column) -> column + " = " + value.apply(column))
			.collect(Collectors.joining(", "));
	}

	/** Arranges the {@link #values} of at least one row. */
	static Object[] parameters(Session session, List<List<@Nullable Object>> rows) throws SQLException {
		if (session.sql() != SharedSql.POSTGRESQL) {
			return rows.stream().flatMap(List::stream).toArray();
		}
		Object[] arrays = new Object[rows.get(0).size()];
		for (int i = 0; i < arrays.length; i++) {
			int column = i;
			arrays[column] = session.connection()
				.createArrayOf("text",
						rows.stream().map((row) -> Objects.toString(row.get(column), null)).toArray(String[]::new));
		}
		return arrays;
	}

	static List<@Nullable Object> values(SharedSql sql, WorkflowRow row, long log, String cluster, long deadline) {
		Head head = row.head();
		return Arrays.<@Nullable Object>asList(escape(head.id()), log, cluster, escape(head.method()), head.state(),
				time(sql, head.started()), head.line().equals(WorkflowRow.ENDED) ? time(sql, head.place()) : null,
				json(row.argument()), json(row.outcome()), json(row.steps()),
				(row.step() != null) ? escape(row.step()) : null, head.line(), head.place(), head.length(), row.data(),
				deadline, head.revision());
	}

	/**
	 * MySQL has no type with a time zone, so its times are in UTC. They are sent as
	 * texts, because its driver would drop the milliseconds for MariaDB.
	 */
	static Object time(SharedSql sql, long millis) {
		OffsetDateTime time = Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
		return (sql == SharedSql.MYSQL) ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time) : time;
	}

	/** Reads the columns of {@link #HEAD}, which come first. */
	static Head head(SharedSql sql, ResultSet row) throws SQLException {
		OffsetDateTime started = (sql == SharedSql.MYSQL)
				? row.getObject(4, LocalDateTime.class).atOffset(ZoneOffset.UTC)
				: row.getObject(4, OffsetDateTime.class);
		return new Head(unescape(row.getString(1)), unescape(row.getString(2)), row.getString(3),
				started.toInstant().toEpochMilli(), row.getLong(5), row.getString(6), row.getLong(7), row.getInt(8));
	}

	/** Reads the columns of {@link #ROW}, which come first. */
	static WorkflowRow row(SharedSql sql, ResultSet row) throws SQLException {
		String step = row.getString(9);
		return new WorkflowRow(head(sql, row), (step != null) ? unescape(step) : null, row.getString(10),
				row.getString(11), row.getString(12), row.getString(13));
	}

	/** Replaces each character that not all databases keep by two others. */
	static String escape(String name) {
		return UNSTORABLE.matcher(name).replaceAll((found) -> ESCAPE + (char) (found.group().charAt(0) + SHIFT));
	}

	private static String unescape(String stored) {
		return ESCAPED.matcher(stored).replaceAll((found) -> String.valueOf((char) (found.group().charAt(1) - SHIFT)));
	}

	/** JSON has its own escapes, so its readers get the same value. */
	private static @Nullable String json(@Nullable String text) {
		return (text != null && hasSurrogate(text)) ? UNSTORABLE_IN_JSON.matcher(text)
			.replaceAll((found) -> "\\\\u" + Integer.toHexString(found.group().charAt(0))) : text;
	}

	/** The pattern takes many times as long to find nothing. */
	private static boolean hasSurrogate(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i))) {
				return true;
			}
		}
		return false;
	}

}
