package io.omnipaxos.spring.internal.work;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.TransactionDefinition;

/** The results of transactional steps, so that each commits once. Thread-safe. */
final class StepTable {

	private static final Logger logger = LoggerFactory.getLogger(StepTable.class);

	/** The search for old steps reads all rows of a week. */
	private static final Duration SCAN_LIMIT = Duration.ofMinutes(10);

	/** No JSON looks like this. */
	private static final String NO_RESULT = "-";

	private final WorkTables tables;

	private final GuardedTransactions transactions;

	private final JdbcTemplate jdbc;

	/**
	 * Name under which this cluster finds the steps that it may delete. A local cluster
	 * does not know the workflows of a deployed one, and would take them for ended.
	 */
	private final String stepOwner;

	private volatile int usualIsolation = TransactionDefinition.ISOLATION_DEFAULT;

	StepTable(WorkTables tables, GuardedTransactions transactions, String cluster, boolean local) {
		this.tables = tables;
		this.transactions = transactions;
		this.jdbc = transactions.jdbc();
		// No encoded name has a colon.
		this.stepOwner = local ? "local:" + cluster : cluster;
	}

	/** Calls a step, unless its transaction has committed before. */
	@Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception {
		return once(id, key, TransactionDefinition.ISOLATION_DEFAULT, step);
	}

	/**
	 * The same with an isolation level, which the methods that the step calls may raise.
	 */
	@Nullable String once(String id, String key, int isolation, Callable<@Nullable String> step) throws Exception {
		this.tables.checkUsable();
		StepIsolation level = new StepIsolation(this.tables.dataSource(), isolation);
		while (true) {
			try {
				Unsynced commit = this.transactions.runApplicationCode(level.get(),
						(status) -> new Unsynced(this.tables.commits().prepareSync(),
								callAndStore(id, key, level, step)));
				commit.sync().run();
				return commit.result();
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
				(result != null) ? WorkTables.ascii(result) : NO_RESULT, key);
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

	private Optional<Stored> storedAfter(Exception failure, String key) {
		try {
			return this.transactions.run((status) -> {
				Optional<Stored> stored = this.jdbc
					.query("SELECT content FROM omnipaxos_work_step WHERE step_key = ?",
							(row, number) -> new Stored(row.getString(1)), key)
					.stream()
					.findFirst();
				stored.ifPresent((found) -> this.tables.commits().sync());
				return stored;
			});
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
	Map<String, String> olderThan(long before, String after, int most) {
		// The driver of PostgreSQL does not tell the planner how many rows it will read.
		String limit = (this.transactions.server() == DatabaseKind.POSTGRESQL) ? " LIMIT " + most : "";
		JdbcTemplate scan = this.transactions.jdbc(SCAN_LIMIT);
		scan.setMaxRows(most);
		Map<String, String> steps = new LinkedHashMap<>();
		return this.transactions.run((status) -> {
			scan.query(
					"SELECT step_key, work_id FROM omnipaxos_work_step WHERE " + this.tables.ofCluster()
							+ " AND created_at < ? AND step_key > ? ORDER BY step_key" + limit,
					(RowCallbackHandler) (row) -> steps.put(row.getString(1),
							URLDecoder.decode(row.getString(2), StandardCharsets.UTF_8)),
					this.stepOwner, before, after);
			return steps;
		});
	}

	void remove(List<String> keys) {
		remove("DELETE FROM omnipaxos_work_step WHERE step_key = ?", keys);
	}

	private void remove(String statement, List<String> keys) {
		if (!keys.isEmpty()) {
			this.transactions.run((status) -> this.tables.removeEach(statement, keys));
		}
	}

	/** The row of a step exists. The step's own code may violate a key, too. */
	private static final class KeyTakenException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		KeyTakenException(DataIntegrityViolationException cause) {
			super("The row of the step can't be written", cause);
		}

	}

	/** The result of a step, and what makes its commit durable. */
	private record Unsynced(Runnable sync, @Nullable String result) {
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
