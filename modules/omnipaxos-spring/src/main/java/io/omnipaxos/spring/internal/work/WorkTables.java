package io.omnipaxos.spring.internal.work;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.spring.internal.jdbc.Tables;
import io.omnipaxos.spring.internal.jdbc.UnusableTablesException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Creates the {@link StartTable} and the {@link StepTable} in the application's database,
 * and has what both need. Their texts are ASCII, whatever the character set of the
 * database is. Thread-safe.
 */
final class WorkTables {

	private static final Logger logger = LoggerFactory.getLogger(WorkTables.class);

	private static final List<String> TABLES = List.of("omnipaxos_work_start", "omnipaxos_work_step");

	private final GuardedTransactions transactions;

	private final TransactionTemplate joining;

	private final StartTable starts;

	private final StepTable steps;

	private final H2Commits commits;

	private volatile boolean present;

	/** Why the tables can't be used, once that is known. */
	private volatile @Nullable String missing;

	private WorkTables(GuardedTransactions transactions, String cluster, boolean local) {
		this.transactions = transactions;
		this.joining = new TransactionTemplate(transactions.manager());
		this.joining.setPropagationBehavior(TransactionDefinition.PROPAGATION_MANDATORY);
		this.commits = new H2Commits(transactions.jdbc());
		String encoded = URLEncoder.encode(cluster, StandardCharsets.UTF_8);
		this.starts = new StartTable(this, transactions, encoded, local);
		this.steps = new StepTable(this, transactions, encoded, local);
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

	StartTable starts() {
		return this.starts;
	}

	StepTable steps() {
		return this.steps;
	}

	H2Commits commits() {
		return this.commits;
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

	/**
	 * Looks for missing tables again, and throws the reason if they are still unusable.
	 */
	void checkUsable() {
		if (!this.present && !prepare()) {
			throw new IllegalStateException(this.missing);
		}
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

	/** Tables that have MySQL's default collation would ignore the case of a name. */
	String ofCluster() {
		return this.transactions.server().isMySqlOrMariaDb() ? "cluster_name = CAST(? AS BINARY)" : "cluster_name = ?";
	}

	void inCurrentTransaction(Consumer<TransactionStatus> action) {
		this.joining.executeWithoutResult(action);
	}

	/** Sends the changes of the current transaction that are still in memory. */
	void flush() {
		inCurrentTransaction((status) -> {
			if (!status.isRollbackOnly()) {
				status.flush();
			}
		});
	}

	/** In one order, as two nodes may remove the same rows. */
	int removeEach(String statement, List<String> keys) {
		return this.transactions.jdbc()
			.batchUpdate(statement, keys.stream().sorted().map((key) -> new Object[] { key }).toList()).length;
	}

	/** In JSON, other characters only occur within strings, where they can be escaped. */
	static String ascii(String json) {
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

}
