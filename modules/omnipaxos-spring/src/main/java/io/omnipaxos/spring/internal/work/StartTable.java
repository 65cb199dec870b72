package io.omnipaxos.spring.internal.work;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The starts that transactions have committed, until the cluster has them. Thread-safe.
 */
final class StartTable {

	/** So many starts are read at once. */
	static final int PAGE = 100;

	private static final String INSERT_STARTS = "INSERT INTO omnipaxos_work_start"
			+ " (start_key, cluster_name, process_key, created_at, content) VALUES ";

	private static final String START = "(?, ?, ?, ?, ?)";

	/**
	 * Only for PostgreSQL. MySQL might scan for a list, and wait for the rows of others.
	 */
	private static final String AMONG_KEYS = "start_key = ANY(CAST(? AS CHAR(36)[]))";

	/** Begins the keys of the processes of a {@link LocalCluster}, and no UUID. */
	private static final String LOCAL = "L";

	private final WorkTables tables;

	private final GuardedTransactions transactions;

	private final JdbcTemplate jdbc;

	private final String cluster;

	private final String process;

	private final StartKeys startKeys = new StartKeys();

	/**
	 * Pattern for the processes whose starts this one passes on. A local cluster must not
	 * take those of a deployed one. Others take all, as a local cluster may have moved.
	 */
	private final String relayed;

	/** Where the relay finds the starts, once it has read them. */
	private volatile @Nullable String relayPlace;

	StartTable(WorkTables tables, GuardedTransactions transactions, String cluster, boolean local) {
		this.tables = tables;
		this.transactions = transactions;
		this.jdbc = transactions.jdbc();
		this.cluster = cluster;
		String mark = local ? LOCAL : "";
		this.process = mark + UUID.randomUUID().toString().substring(mark.length());
		this.relayed = mark + "%";
	}

	/**
	 * Adds starts to the current transaction.
	 * @return keys of their rows, or none if the transaction can't write any
	 */
	@SuppressWarnings("MixedMutabilityReturnType")
	List<String> add(List<String> starts) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				|| !TransactionSynchronizationManager.hasResource(this.tables.dataSource())
				|| !this.tables.isUsable()) {
			return List.of();
		}
		List<String> keys = new ArrayList<>();
		List<Object[]> rows = new ArrayList<>();
		for (String start : starts) {
			StartKeys.Position key = this.startKeys.next(System.currentTimeMillis());
			keys.add(key.text());
			rows.add(new Object[] { key.text(), this.cluster, this.process, key.millis(), WorkTables.ascii(start) });
		}
		try {
			this.tables.inCurrentTransaction(
					(status) -> this.transactions.inTransactionOfApplication((connection) -> insertStarts(rows)));
			return keys;
		}
		catch (IllegalTransactionStateException ex) {
			// The transaction belongs to another manager.
			return List.of();
		}
	}

	/**
	 * PostgreSQL's driver quotes the values of a batch that fails, and a pool logs that.
	 * MySQL's sends a batch row by row. Other servers may not take so many rows at once.
	 */
	private int insertStarts(List<Object[]> rows) {
		return switch (this.transactions.server()) {
			case POSTGRESQL, MYSQL, MARIADB -> this.jdbc.update(INSERT_STARTS + listOf(START, rows.size()),
					rows.stream().flatMap(Arrays::stream).toArray());
			default -> this.jdbc.batchUpdate(INSERT_STARTS + START, rows).length;
		};
	}

	private static String listOf(String placeholder, int count) {
		return String.join(", ", Collections.nCopies(count, placeholder));
	}

	/**
	 * Looks for starts after their commit, on the connection that has written them.
	 * Another one may lead to another tenant, or not be free before this one is.
	 * @return where the rows are that durably exist, by their keys
	 */
	Map<String, Committed> find(List<String> keys) {
		return afterCommit((connection) -> {
			Map<String, Committed> found = new HashMap<>();
			String from = " FROM omnipaxos_work_start WHERE process_key = ? AND ";
			if (this.transactions.isPostgreSql()) {
				// The driver would need another round trip for the schema.
				this.jdbc.query("SELECT start_key, current_schema()" + from + AMONG_KEYS,
						(RowCallbackHandler) (row) -> found.put(row.getString(1), locate(connection, row.getString(2))),
						this.process, arrayOf(keys));
				return found;
			}
			Committed place = locate(connection, connection.getSchema());
			for (String key : keys) {
				this.jdbc.query("SELECT start_key" + from + "start_key = ?",
						(RowCallbackHandler) (row) -> found.put(key, place), this.process, key);
			}
			this.tables.commits().sync();
			return found;
		});
	}

	private Committed locate(Connection connection, @Nullable String schema) throws SQLException {
		String relays = this.relayPlace;
		if (relays == null) {
			return Committed.SOMEWHERE;
		}
		return relays.equals(placeOf(connection, schema)) ? Committed.FOR_RELAY : Committed.ELSEWHERE;
	}

	private static String arrayOf(List<String> keys) {
		return "{" + String.join(",", keys) + "}";
	}

	/** Removes starts after their commit, on the connection that has written them. */
	void removeHere(List<String> keys) {
		afterCommit((connection) -> deleteStarts(keys));
	}

	/** The statement begins another transaction, which the manager would not end. */
	private <T> T afterCommit(ConnectionCallback<T> statement) {
		return this.transactions.inTransactionOfApplication((connection) -> {
			// Hibernate has switched the connection back, and JDBC's manager has not.
			boolean manual = !connection.getAutoCommit();
			// With this driver, a switch needs no round trip, unlike a commit.
			boolean switched = manual && this.transactions.isPostgreSql();
			if (switched) {
				connection.setAutoCommit(true);
			}
			try {
				return statement.doInConnection(connection);
			}
			finally {
				if (switched) {
					connection.setAutoCommit(false);
				}
				else if (manual) {
					connection.commit();
				}
			}
		});
	}

	private static String placeOf(Connection connection, @Nullable Object schema) throws SQLException {
		return connection.getMetaData().getURL() + " " + connection.getCatalog() + " " + schema;
	}

	/**
	 * Returns the oldest starts, first those of this process: others may stay in the
	 * table. This scans the whole table, however few are wanted.
	 * @param after those of other processes are included if they follow this one
	 * @param before and if they are older than this
	 * @param allOwn whether to include the younger ones of this process, which their
	 * transactions usually pass on
	 */
	List<StartRow> oldest(StartRow after, long before, boolean allOwn, int most) {
		JdbcTemplate scan = this.transactions.jdbc(GuardedTransactions.STATEMENT_LIMIT);
		scan.setMaxRows(most);
		long ownBefore = (allOwn || this.startKeys.areAhead(System.currentTimeMillis())) ? Long.MAX_VALUE : before;
		return this.transactions.run((status) -> {
			this.tables.commits().findFile();
			if (this.relayPlace == null) {
				this.relayPlace = this.jdbc
					.execute((Connection connection) -> placeOf(connection, connection.getSchema()));
			}
			return scan.query(
					"SELECT start_key, created_at, process_key FROM omnipaxos_work_start WHERE "
							+ this.tables.ofCluster()
							+ " AND ((process_key = ? AND created_at < ?) OR (process_key LIKE ? AND created_at < ?"
							+ " AND (created_at > ? OR (created_at = ? AND start_key > ?))))"
							+ " ORDER BY CASE WHEN process_key = ? THEN 0 ELSE 1 END, created_at, start_key",
					(row, number) -> new StartRow(row.getString(1), row.getLong(2),
							this.process.equals(row.getString(3))),
					this.cluster, this.process, ownBefore, this.relayed, before, after.createdAt(), after.createdAt(),
					after.key(), this.process);
		});
	}

	/** Returns the contents of those starts that durably exist, by their keys. */
	Map<String, String> contentsOf(List<String> keys) {
		String select = "SELECT start_key, content FROM omnipaxos_work_start WHERE start_key IN (%s)"
			.formatted(listOf("?", keys.size()));
		Map<String, String> found = new HashMap<>();
		return this.transactions.run((status) -> {
			preferIndexFor(keys);
			this.jdbc.query(select, (RowCallbackHandler) (row) -> found.put(row.getString(1), row.getString(2)),
					keys.toArray());
			this.tables.commits().sync();
			return found;
		});
	}

	/** PostgreSQL would scan a table of some thousand rows for each page. */
	private void preferIndexFor(List<String> keys) {
		if (keys.size() >= PAGE && this.transactions.isPostgreSql()) {
			this.jdbc.execute("SET LOCAL enable_seqscan = off");
		}
	}

	void remove(List<String> keys) {
		if (!keys.isEmpty()) {
			this.transactions.run((status) -> {
				preferIndexFor(keys);
				return deleteStarts(keys);
			});
		}
	}

	private int deleteStarts(List<String> keys) {
		String delete = "DELETE FROM omnipaxos_work_start WHERE ";
		return this.transactions.isPostgreSql() ? this.jdbc.update(delete + AMONG_KEYS, arrayOf(keys))
				: this.tables.removeEach(delete + "start_key = ?", keys);
	}

	/**
	 * A start that has committed.
	 *
	 * @param own whether this process has written it
	 */
	record StartRow(String key, long createdAt, boolean own) {

		static final StartRow BEFORE_ALL = new StartRow("0", -1, false);

	}

}
