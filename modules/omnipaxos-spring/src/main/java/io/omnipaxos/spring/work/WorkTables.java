package io.omnipaxos.spring.work;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.LocalCluster;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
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

	private static final List<String> TABLES = List.of("""
			CREATE TABLE omnipaxos_work_start (
				start_key CHAR(36) NOT NULL PRIMARY KEY, cluster_name VARCHAR(1000) NOT NULL,
				process_key CHAR(36) NOT NULL, created_at BIGINT NOT NULL, content %s NOT NULL)""", """
			CREATE TABLE omnipaxos_work_step (
				step_key CHAR(36) NOT NULL PRIMARY KEY, cluster_name VARCHAR(1000) NOT NULL,
				work_id VARCHAR(1800) NOT NULL, created_at BIGINT NOT NULL, content %s)""");

	private static final Map<String, String> TEXT_TYPES = Map.of("postgresql", "TEXT", "mysql", "LONGTEXT", "mariadb",
			"LONGTEXT", "microsoft sql server", "VARCHAR(MAX)");

	/** No JSON looks like this. */
	private static final String NO_RESULT = "-";

	/** Begins the keys of the processes of a {@link LocalCluster}, and no UUID. */
	private static final String LOCAL = "L";

	private final PlatformTransactionManager manager;

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final JdbcTemplate pages;

	private final TransactionTemplate separate;

	private final TransactionTemplate joining;

	private final String cluster;

	/**
	 * Name under which this cluster finds the steps that it may delete. A local cluster
	 * does not know the workflows of a deployed one, and would take them for ended.
	 */
	private final String stepOwner;

	private final String process;

	/**
	 * Pattern for the processes whose starts this one passes on. A local cluster must not
	 * take those of a deployed one. Others take all, as a local cluster may have moved.
	 */
	private final String relayed;

	private volatile boolean present;

	/** Why the tables can't be used, once that is known. */
	private volatile @Nullable String missing;

	private WorkTables(PlatformTransactionManager manager, DataSource dataSource, String cluster, boolean local) {
		this.manager = manager;
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.pages = new JdbcTemplate(dataSource);
		this.pages.setMaxRows(PAGE);
		this.separate = new TransactionTemplate(manager);
		this.separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		this.joining = new TransactionTemplate(manager);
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
		BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(manager);
		return (properties.isReadableProperty("dataSource")
				&& properties.getPropertyValue("dataSource") instanceof DataSource dataSource)
						? new WorkTables(manager, dataSource, cluster, local) : null;
	}

	/**
	 * Returns whether the tables are there, and creates them if that is not known yet.
	 */
	boolean isUsable() {
		return this.present || (this.missing == null && prepare());
	}

	/** Looks for the tables, which an administrator may have created meanwhile. */
	synchronized boolean prepare() {
		if (this.present || exist()) {
			this.present = true;
			return true;
		}
		String product = this.jdbc
			.execute((ConnectionCallback<String>) (connection) -> connection.getMetaData().getDatabaseProductName());
		String text = TEXT_TYPES.getOrDefault(String.valueOf(product).toLowerCase(Locale.ROOT), "CLOB");
		List<String> statements = TABLES.stream().map((table) -> table.formatted(text)).toList();
		DataAccessException refusal = null;
		for (String statement : statements) {
			try {
				this.separate.executeWithoutResult((status) -> this.jdbc.execute(statement));
			}
			catch (DataAccessException ex) {
				// Another node may have created it.
				refusal = ex;
			}
		}
		this.present = exist();
		if (!this.present && this.missing == null) {
			this.missing = "The tables of workflows are missing, and this application can't create them. Create them with:\n"
					+ String.join(";\n", statements);
			logger.warn(
					"A workflow that is started in a transaction is lost if this node crashes right after the commit,"
							+ " and steps.inTransaction() fails. {}\nThe database said: {}",
					this.missing, String.valueOf(refusal));
		}
		return this.present;
	}

	private boolean exist() {
		try {
			separately(() -> this.jdbc
				.queryForList("SELECT start_key, step_key FROM omnipaxos_work_start, omnipaxos_work_step WHERE 1 = 0"));
			return true;
		}
		catch (BadSqlGrammarException ex) {
			return false;
		}
	}

	/**
	 * Adds a start to the current transaction.
	 * @return false if that can't write to these tables
	 */
	boolean addStart(String start) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				|| !TransactionSynchronizationManager.hasResource(this.dataSource) || !isUsable()) {
			return false;
		}
		try {
			this.joining.executeWithoutResult((status) -> this.jdbc.update(
					"INSERT INTO omnipaxos_work_start (start_key, cluster_name, process_key, created_at, content)"
							+ " VALUES (?, ?, ?, ?, ?)",
					UUID.randomUUID().toString(), this.cluster, this.process, System.currentTimeMillis(),
					ascii(start)));
			return true;
		}
		catch (IllegalTransactionStateException ex) {
			// The transaction belongs to another manager.
			return false;
		}
	}

	/**
	 * Returns the oldest starts, first those of this process: others may stay in the
	 * table.
	 * @param after those of other processes are included if they follow this one
	 * @param before and if they are older than this
	 */
	List<StartRow> starts(StartRow after, long before) {
		return separately(() -> this.pages.query(
				"SELECT start_key, created_at, process_key, content FROM omnipaxos_work_start"
						+ " WHERE cluster_name = ? AND (process_key = ? OR (process_key LIKE ? AND created_at < ?"
						+ " AND (created_at > ? OR (created_at = ? AND start_key > ?))))"
						+ " ORDER BY CASE WHEN process_key = ? THEN 0 ELSE 1 END, created_at, start_key",
				(row, number) -> new StartRow(row.getString(1), row.getLong(2), this.process.equals(row.getString(3)),
						row.getString(4)),
				this.cluster, this.process, this.relayed, before, after.createdAt(), after.createdAt(), after.key(),
				this.process));
	}

	void removeStarts(List<String> keys) {
		remove("DELETE FROM omnipaxos_work_start WHERE start_key = ?", keys);
	}

	/** Calls a step, unless its transaction has committed before. */
	@Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception {
		if (!isUsable()) {
			throw new IllegalStateException(this.missing);
		}
		Optional<Stored> stored = stored(key);
		if (stored.filter(Stored::isComplete).isPresent()) {
			return stored.get().result();
		}
		if (stored.isPresent()) {
			remove("DELETE FROM omnipaxos_work_step WHERE step_key = ? AND content IS NULL", List.of(key));
		}
		try {
			return callAndCommit(id, key, step);
		}
		catch (Exception ex) {
			// Another node may have run it at the same time, or the commit may have
			// succeeded.
			try {
				stored = stored(key);
			}
			catch (RuntimeException unknown) {
				ex.addSuppressed(unknown);
			}
			return stored.filter(Stored::isComplete).orElseThrow(() -> ex).result();
		}
	}

	/** The row comes first, so that another attempt waits until this one has ended. */
	private @Nullable String callAndCommit(String id, String key, Callable<@Nullable String> step) throws Exception {
		TransactionStatus transaction = this.manager.getTransaction(this.separate);
		String result;
		try {
			this.jdbc.update(
					"INSERT INTO omnipaxos_work_step (step_key, cluster_name, work_id, created_at) VALUES (?, ?, ?, ?)",
					key, this.stepOwner, URLEncoder.encode(id, StandardCharsets.UTF_8), System.currentTimeMillis());
			result = step.call();
			// Also without a result: it fails if the database has aborted the
			// transaction.
			int rows = this.jdbc.update("UPDATE omnipaxos_work_step SET content = ? WHERE step_key = ?",
					(result != null) ? ascii(result) : NO_RESULT, key);
			if (rows == 0) {
				throw new IllegalStateException(
						"The transaction was rolled back during the step. Don't catch exceptions of the database there");
			}
		}
		catch (Throwable ex) {
			try {
				this.manager.rollback(transaction);
			}
			catch (RuntimeException failure) {
				ex.addSuppressed(failure);
			}
			throw ex;
		}
		this.manager.commit(transaction);
		return result;
	}

	private Optional<Stored> stored(String key) {
		return separately(() -> this.jdbc.query("SELECT content FROM omnipaxos_work_step WHERE step_key = ?",
				(row, number) -> new Stored(row.getString(1)), key))
			.stream()
			.findFirst();
	}

	/** Returns the ids of the workflows by the keys of their steps before a time. */
	Map<String, String> steps(long before) {
		Map<String, String> steps = new LinkedHashMap<>();
		this.separate.executeWithoutResult((status) -> this.jdbc.query(
				"SELECT step_key, work_id FROM omnipaxos_work_step WHERE cluster_name = ? AND created_at < ?",
				(RowCallbackHandler) (row) -> steps.put(row.getString(1),
						URLDecoder.decode(row.getString(2), StandardCharsets.UTF_8)),
				this.stepOwner, before));
		return steps;
	}

	void removeSteps(List<String> keys) {
		remove("DELETE FROM omnipaxos_work_step WHERE step_key = ?", keys);
	}

	/** In one order, as two nodes may remove the same rows. */
	private void remove(String statement, List<String> keys) {
		if (!keys.isEmpty()) {
			separately(() -> this.jdbc.batchUpdate(statement,
					keys.stream().sorted().map((key) -> new Object[] { key }).toList()));
		}
	}

	private <T> T separately(Supplier<T> work) {
		return Objects.requireNonNull(this.separate.execute((status) -> work.get()));
	}

	/** In JSON, other characters only occur within strings, where they can be escaped. */
	private static String ascii(String json) {
		StringBuilder text = new StringBuilder(json.length());
		json.chars()
			.forEach((unit) -> text
				.append((unit < 0x80) ? Character.toString(unit) : "\\u" + HexFormat.of().toHexDigits((char) unit)));
		return text.toString();
	}

	/**
	 * A start that has committed.
	 *
	 * @param own whether this process has written it
	 */
	record StartRow(String key, long createdAt, boolean own, String content) {

		static final StartRow BEFORE_ALL = new StartRow("0", -1, false, "");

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
