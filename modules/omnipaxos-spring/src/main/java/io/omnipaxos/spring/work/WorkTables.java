package io.omnipaxos.spring.work;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.spring.internal.jdbc.Tables;
import io.omnipaxos.spring.internal.jdbc.UnusableTablesException;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The tables in the application's database with the starts that transactions have
 * committed, and the results of transactional steps. Their texts are ASCII, whatever the
 * character set of the database is. Thread-safe.
 */
final class WorkTables {

	/** So many starts are read at once. */
	static final int PAGE = 100;

	private static final Logger logger = LoggerFactory.getLogger(WorkTables.class);

	private static final String INSERT_STARTS = "INSERT INTO omnipaxos_work_start"
			+ " (start_key, cluster_name, process_key, created_at, content) VALUES ";

	private static final String START = "(?, ?, ?, ?, ?)";

	private static final List<String> TABLES = List.of("omnipaxos_work_start", "omnipaxos_work_step");

	/** The search for old steps reads all rows of a week. */
	private static final Duration SCAN_LIMIT = Duration.ofMinutes(10);

	/**
	 * Only for PostgreSQL. MySQL might scan for a list, and wait for the rows of others.
	 */
	private static final String AMONG_KEYS = "start_key = ANY(CAST(? AS CHAR(36)[]))";

	/** No JSON looks like this. */
	private static final String NO_RESULT = "-";

	/** Begins the keys of the processes of a {@link LocalCluster}, and no UUID. */
	private static final String LOCAL = "L";

	private final GuardedTransactions transactions;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate joining;

	private final String cluster;

	/**
	 * Name under which this cluster finds the steps that it may delete. A local cluster
	 * does not know the workflows of a deployed one, and would take them for ended.
	 */
	private final String stepOwner;

	private final String process;

	private final StartKeys startKeys = new StartKeys();

	/**
	 * Pattern for the processes whose starts this one passes on. A local cluster must not
	 * take those of a deployed one. Others take all, as a local cluster may have moved.
	 */
	private final String relayed;

	private volatile boolean present;

	private volatile int usualIsolation = TransactionDefinition.ISOLATION_DEFAULT;

	/** Why the tables can't be used, once that is known. */
	private volatile @Nullable String missing;

	/** Where the relay finds the starts, once it has read them. */
	private volatile @Nullable String relayPlace;

	private WorkTables(GuardedTransactions transactions, String cluster, boolean local) {
		this.transactions = transactions;
		this.jdbc = transactions.jdbc();
		this.joining = new TransactionTemplate(transactions.manager());
		this.joining.setPropagationBehavior(TransactionDefinition.PROPAGATION_MANDATORY);
		this.cluster = URLEncoder.encode(cluster, StandardCharsets.UTF_8);
		// No encoded name has a colon.
		this.stepOwner = local ? "local:" + this.cluster : this.cluster;
		String mark = local ? LOCAL : "";
		this.process = mark + UUID.randomUUID().toString().substring(mark.length());
		this.relayed = mark + "%";
	}

	/**
	 * Returns the tables of a transaction manager, or {@code null} if it has no data
	 * source.
	 * @param local whether this node belongs to a {@link LocalCluster}
	 */
	static @Nullable WorkTables of(PlatformTransactionManager manager, String cluster, boolean local) {
		return of(GuardedTransactions.of(manager), cluster, local);
	}

	static @Nullable WorkTables of(@Nullable GuardedTransactions transactions, String cluster, boolean local) {
		return (transactions != null) ? new WorkTables(transactions, cluster, local) : null;
	}

	DataSource dataSource() {
		return this.transactions.dataSource();
	}

	/**
	 * Returns whether the tables are there, and creates them if that is not known yet.
	 */
	boolean isUsable() {
		return this.present || (this.missing == null && prepare());
	}

	/** Looks for the tables, which an administrator may have created meanwhile. */
	boolean prepare() {
		try {
			require();
		}
		catch (UnusableTablesException ex) {
			if (this.missing == null) {
				logger.warn("A workflow that is started in a transaction is lost if this node crashes right after the"
						+ " commit, and steps.inTransaction() fails. {}", ex.getMessage());
			}
			this.missing = ex.getMessage();
		}
		return this.present;
	}

	/**
	 * Creates the tables if they are missing.
	 * @throws UnusableTablesException if an administrator has to do that
	 */
	synchronized void require() {
		if (!this.present) {
			new Tables(this.transactions).require("workflows", TABLES);
			this.present = true;
		}
	}

	List<String> addStarts(List<String> starts) {
		return addStarts(starts, null);
	}

	/**
	 * Adds starts to the current transaction.
	 * @param ifForRelay is run if the relay will find the rows. Without it, nothing is
	 * done to find that out
	 * @return keys of their rows, or none if the transaction can't write any
	 */
	List<String> addStarts(List<String> starts, @Nullable Runnable ifForRelay) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				|| !TransactionSynchronizationManager.hasResource(dataSource()) || !isUsable()) {
			return List.of();
		}
		List<String> keys = new ArrayList<>();
		List<Object[]> rows = new ArrayList<>();
		for (String start : starts) {
			StartKeys.Position key = this.startKeys.next(System.currentTimeMillis());
			keys.add(key.text());
			rows.add(new Object[] { key.text(), this.cluster, this.process, key.millis(), ascii(start) });
		}
		try {
			this.joining.executeWithoutResult(
					(status) -> this.transactions.inTransactionOfApplication((connection) -> (ifForRelay != null)
							? insertAndLocate(connection, rows, ifForRelay) : insertStarts(rows)));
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

	/** PostgreSQL's driver would need another round trip for the schema. */
	private int insertAndLocate(Connection connection, List<Object[]> rows, Runnable ifForRelay) throws SQLException {
		String schema;
		if (this.transactions.isPostgreSql()) {
			schema = this.jdbc
				.queryForList(INSERT_STARTS + listOf(START, rows.size()) + " RETURNING current_schema()", String.class,
						rows.stream().flatMap(Arrays::stream).toArray())
				.get(0);
		}
		else {
			insertStarts(rows);
			schema = connection.getSchema();
		}
		if (locate(connection, schema) == Committed.FOR_RELAY) {
			ifForRelay.run();
		}
		return rows.size();
	}

	private static String listOf(String placeholder, int count) {
		return String.join(", ", Collections.nCopies(count, placeholder));
	}

	/**
	 * Looks for starts after their commit, on the connection that has written them.
	 * Another one may lead to another tenant, or not be free before this one is.
	 * @return where the rows are that exist, by their keys
	 */
	Map<String, Committed> findStarts(List<String> keys) {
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
	void removeStartsHere(List<String> keys) {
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
	List<StartRow> starts(StartRow after, long before, boolean allOwn, int most) {
		JdbcTemplate scan = this.transactions.jdbc(GuardedTransactions.STATEMENT_LIMIT);
		scan.setMaxRows(most);
		long ownBefore = (allOwn || this.startKeys.areAhead(System.currentTimeMillis())) ? Long.MAX_VALUE : before;
		return this.transactions.run((status) -> {
			if (this.relayPlace == null) {
				this.relayPlace = this.jdbc
					.execute((Connection connection) -> placeOf(connection, connection.getSchema()));
			}
			return scan.query(
					"SELECT start_key, created_at, process_key FROM omnipaxos_work_start WHERE " + ofCluster()
							+ " AND ((process_key = ? AND created_at < ?) OR (process_key LIKE ? AND created_at < ?"
							+ " AND (created_at > ? OR (created_at = ? AND start_key > ?))))"
							+ " ORDER BY CASE WHEN process_key = ? THEN 0 ELSE 1 END, created_at, start_key",
					(row, number) -> new StartRow(row.getString(1), row.getLong(2),
							this.process.equals(row.getString(3))),
					this.cluster, this.process, ownBefore, this.relayed, before, after.createdAt(), after.createdAt(),
					after.key(), this.process);
		});
	}

	/** Returns the contents of those starts that still exist, by their keys. */
	Map<String, String> contentsOf(List<String> keys) {
		String select = "SELECT start_key, content FROM omnipaxos_work_start WHERE start_key IN (%s)"
			.formatted(listOf("?", keys.size()));
		Map<String, String> found = new HashMap<>();
		return this.transactions.run((status) -> {
			preferIndexFor(keys);
			this.jdbc.query(select, (RowCallbackHandler) (row) -> found.put(row.getString(1), row.getString(2)),
					keys.toArray());
			return found;
		});
	}

	/** PostgreSQL would scan a table of some thousand rows for each page. */
	private void preferIndexFor(List<String> keys) {
		if (keys.size() >= PAGE && this.transactions.isPostgreSql()) {
			this.jdbc.execute("SET LOCAL enable_seqscan = off");
		}
	}

	/** Tables that have MySQL's default collation would ignore the case of a name. */
	private String ofCluster() {
		return this.transactions.server().isMySqlOrMariaDb() ? "cluster_name = CAST(? AS BINARY)" : "cluster_name = ?";
	}

	void removeStarts(List<String> keys) {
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
				: removeEach(delete + "start_key = ?", keys);
	}

	/** Calls a step, unless its transaction has committed before. */
	@Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception {
		return once(id, key, TransactionDefinition.ISOLATION_DEFAULT, step);
	}

	/**
	 * The same with an isolation level, which the methods that the step calls may raise.
	 */
	@Nullable String once(String id, String key, int isolation, Callable<@Nullable String> step) throws Exception {
		if (!this.present && !prepare()) {
			throw new IllegalStateException(this.missing);
		}
		StepIsolation level = new StepIsolation(dataSource(), isolation);
		while (true) {
			try {
				return this.transactions
					.runApplicationCode(level.get(),
							(status) -> Optional.ofNullable(callAndStore(id, key, level, step)))
					.orElse(null);
			}
			catch (StepIsolation.RaisedException ex) {
				logger.debug("A step of the workflow '{}' runs again", ForeignText.of(id), ex);
			}
			catch (Exception ex) {
				// The step may have run before, or the commit may have succeeded.
				Optional<Stored> stored = storedAfter(ex, key);
				if (stored.filter(Stored::isComplete).isPresent()) {
					return stored.get().result();
				}
				if (!(ex instanceof KeyTakenException) || stored.isEmpty()) {
					throw ex;
				}
				remove("DELETE FROM omnipaxos_work_step WHERE step_key = ? AND content IS NULL", List.of(key));
			}
		}
	}

	/** The row comes first, so that another attempt waits until this one has ended. */
	private @Nullable String callAndStore(String id, String key, StepIsolation level, Callable<@Nullable String> step)
			throws Exception {
		try {
			GuardedTransactions.claim(() -> "A step of the workflow '%s'".formatted(ForeignText.of(id)),
					() -> this.jdbc.update(
							"INSERT INTO omnipaxos_work_step (step_key, cluster_name, work_id, created_at)"
									+ " VALUES (?, ?, ?, ?)",
							key, this.stepOwner, URLEncoder.encode(id, StandardCharsets.UTF_8),
							System.currentTimeMillis()));
		}
		catch (DataIntegrityViolationException ex) {
			throw new KeyTakenException(ex);
		}
		String result = level.watch(this::usualIsolation, step);
		// Also without a result: it fails if the database has aborted the transaction.
		int rows = this.jdbc.update("UPDATE omnipaxos_work_step SET content = ? WHERE step_key = ?",
				(result != null) ? ascii(result) : NO_RESULT, key);
		if (rows == 0) {
			throw new IllegalStateException(
					"The transaction was rolled back during the step. Don't catch exceptions of the database there");
		}
		return result;
	}

	/** Returns the level of the data source, in a transaction that has not set one. */
	private int usualIsolation() {
		if (this.usualIsolation == TransactionDefinition.ISOLATION_DEFAULT) {
			this.usualIsolation = Objects.requireNonNull(this.jdbc.execute(Connection::getTransactionIsolation));
		}
		return this.usualIsolation;
	}

	/** Sends the changes of the current transaction that are still in memory. */
	void flush() {
		this.joining.executeWithoutResult((status) -> {
			if (!status.isRollbackOnly()) {
				status.flush();
			}
		});
	}

	private Optional<Stored> storedAfter(Exception failure, String key) {
		try {
			return this.transactions
				.run((status) -> this.jdbc.query("SELECT content FROM omnipaxos_work_step WHERE step_key = ?",
						(row, number) -> new Stored(row.getString(1)), key))
				.stream()
				.findFirst();
		}
		catch (RuntimeException unknown) {
			failure.addSuppressed(unknown);
			return Optional.empty();
		}
	}

	/**
	 * Returns the ids of the workflows by the keys of their steps, in the order of the
	 * keys.
	 * @param before the steps are older than this
	 * @param after their keys follow this one
	 */
	Map<String, String> steps(long before, String after, int most) {
		// The driver of PostgreSQL does not tell the planner how many rows it will read.
		String limit = (this.transactions.server() == DatabaseKind.POSTGRESQL) ? " LIMIT " + most : "";
		JdbcTemplate scan = this.transactions.jdbc(SCAN_LIMIT);
		scan.setMaxRows(most);
		Map<String, String> steps = new LinkedHashMap<>();
		return this.transactions.run((status) -> {
			scan.query(
					"SELECT step_key, work_id FROM omnipaxos_work_step WHERE " + ofCluster()
							+ " AND created_at < ? AND step_key > ? ORDER BY step_key" + limit,
					(RowCallbackHandler) (row) -> steps.put(row.getString(1),
							URLDecoder.decode(row.getString(2), StandardCharsets.UTF_8)),
					this.stepOwner, before, after);
			return steps;
		});
	}

	void removeSteps(List<String> keys) {
		remove("DELETE FROM omnipaxos_work_step WHERE step_key = ?", keys);
	}

	private void remove(String statement, List<String> keys) {
		if (!keys.isEmpty()) {
			this.transactions.run((status) -> removeEach(statement, keys));
		}
	}

	/** In one order, as two nodes may remove the same rows. */
	private int removeEach(String statement, List<String> keys) {
		return this.jdbc.batchUpdate(statement,
				keys.stream().sorted().map((key) -> new Object[] { key }).toList()).length;
	}

	/** In JSON, other characters only occur within strings, where they can be escaped. */
	private static String ascii(String json) {
		StringBuilder text = new StringBuilder(json.length());
		for (int i = 0; i < json.length(); i++) {
			char unit = json.charAt(i);
			if (unit < 0x80) {
				text.append(unit);
			}
			else {
				text.append("\\u").append(HexFormat.of().toHexDigits(unit));
			}
		}
		return text.toString();
	}

	/** The row of a step exists. The step's own code may violate a key, too. */
	private static final class KeyTakenException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		KeyTakenException(DataIntegrityViolationException cause) {
			super("The row of the step can't be written", cause);
		}

	}

	/**
	 * A start that has committed.
	 *
	 * @param own whether this process has written it
	 */
	record StartRow(String key, long createdAt, boolean own) {

		static final StartRow BEFORE_ALL = new StartRow("0", -1, false);

	}

	/** The row of a step that has committed. */
	private record Stored(@Nullable String content) {

		/** Some databases commit in the middle of a step, before CREATE or TRUNCATE. */
		boolean isComplete() {
			return this.content != null;
		}

		@Nullable String result() {
			return NO_RESULT.equals(this.content) ? null : this.content;
		}

	}

}
