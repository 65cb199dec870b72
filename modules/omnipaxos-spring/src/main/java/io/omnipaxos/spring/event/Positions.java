package io.omnipaxos.spring.event;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.spring.internal.jdbc.LogDatabase;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The position of a projection, in a table in the same database as its own tables. It is
 * only changed in the transaction of the work that belongs to it, and only if it is still
 * what this node has read.
 */
final class Positions {

	private static final String UNREADABLE = "The position can't be read";

	private final GuardedTransactions transactions;

	private final JdbcTemplate jdbc;

	private final PositionTable table;

	/** Whether other instances use the log without being members of it. */
	private final boolean sharedLogs;

	/** Whether the projection names its tables, and so has its own database. */
	private final boolean named;

	private final @Nullable Deferral deferral;

	private volatile boolean found;

	private Positions(GuardedTransactions transactions, PositionTable table, boolean sharedLogs, boolean named,
			boolean deferring) {
		this.deferral = deferring ? new Deferral() : null;
		this.named = named;
		this.transactions = transactions;
		this.jdbc = transactions.jdbc();
		this.table = table;
		this.sharedLogs = sharedLogs;
	}

	/**
	 * Returns the position of a projection, in the database of a transaction manager.
	 * @param place where the logs of this node are, if that is to be recorded
	 * @throws IllegalStateException if there is no such manager
	 */
	static Positions of(BeanFactory beans, Projection settings, @Nullable String place) {
		String manager = settings.transactionManager();
		try {
			GuardedTransactions transactions = transactionsOf(
					manager.isEmpty() ? beans.getBean(PlatformTransactionManager.class)
							: beans.getBean(manager, PlatformTransactionManager.class),
					beans.getBeanProvider(LogDatabase.class).getIfUnique());
			return new Positions(transactions, new PositionTable(transactions, settings, place),
					beans.getBeanProvider(LogDatabase.class).stream().anyMatch(LogDatabase::isShared),
					settings.tables().length > 0,
					beans.getBeanProvider(LogDatabase.class)
						.stream()
						.anyMatch((logs) -> logs.defersCommits(settings.name(), transactions.dataSource())));
		}
		catch (NoSuchBeanDefinitionException ex) {
			// Spring Boot would only report the cause.
			throw new IllegalStateException(
					"A projection needs a data source with a transaction manager. If there are several, set its"
							+ " 'transactionManager': " + ex.getMessage());
		}
	}

	/**
	 * Each of Spring's transaction managers with connections provides its data source.
	 */
	private static GuardedTransactions transactionsOf(PlatformTransactionManager manager, @Nullable LogDatabase logs) {
		GuardedTransactions found = GuardedTransactions.of(manager, logs);
		if (found == null) {
			throw new IllegalStateException(
					("%s does not provide its data source: a projection needs a transaction manager of JDBC, JPA"
							+ " or Hibernate")
						.formatted(manager.getClass().getName()));
		}
		return found;
	}

	boolean namesTables() {
		return this.named;
	}

	boolean hasSharedLogs() {
		return this.sharedLogs;
	}

	PlatformTransactionManager manager() {
		return this.transactions.manager();
	}

	/**
	 * Returns the data source of the positions, which must also have the projection's
	 * tables.
	 */
	DataSource dataSource() {
		return this.transactions.dataSource();
	}

	/** Returns the position that is stored at the moment. */
	Position read(String owner) {
		Position position = run(UNREADABLE, () -> this.table.read(owner));
		this.found = !position.isNew();
		return position;
	}

	/** Returns the positions that projections of this name have, in all applications. */
	List<Position> namesakes() {
		return run(UNREADABLE, this.table::namesakes);
	}

	/** Returns the position as the caller's transaction sees it. */
	Position readInTransaction(String owner) {
		return this.table.select(owner);
	}

	/** Returns a row that is kept next to the position. */
	Position row(String key) {
		return run(UNREADABLE, () -> this.table.row(key));
	}

	/** Replaces such a row. */
	void put(Position stored, Position row) {
		this.table.requireHistory();
		if (!run("The position can't be written", () -> execute(() -> write(stored, row)))) {
			throw new PositionUnavailableException(
					"Another process has written the row %s of omnipaxos_projection.".formatted(row.key())
							+ " A projection that names its 'tables' needs a separate database on each node",
					null);
		}
	}

	/** Returns whether the last read has found a position. */
	boolean wasFound() {
		return this.found;
	}

	/** Returns where the log of a position is, or an empty text if that is not known. */
	String placeOf(Position position) {
		return run(UNREADABLE, () -> this.table.placeOf(position));
	}

	/** Deletes a position, and returns whether it was unchanged. */
	boolean delete(Position position) {
		return run("The position can't be deleted", () -> execute(() -> this.table.delete(position)));
	}

	/**
	 * Replaces a position by one of no log, from which a projection starts over. Returns
	 * whether it was unchanged.
	 */
	boolean demandStartOver(Position position, String owner) {
		return run("The position can't be written", () -> execute(
				() -> this.table.write(position, position.movedTo(Position.STARTING_OVER, "", "", owner))));
	}

	private static <R> R run(String failure, Supplier<R> statement) {
		try {
			return statement.get();
		}
		catch (DataAccessException | TransactionException ex) {
			throw new PositionUnavailableException(failure, ex);
		}
	}

	/**
	 * Returns a separate position for the projection, because another one uses its row.
	 */
	Position own(String owner) {
		return this.table.own(owner);
	}

	/**
	 * Moves the position, and does the work that belongs to it, in one transaction.
	 * @return whether the position was unchanged; otherwise, nothing was done
	 */
	boolean move(Position from, Position to, Runnable work) {
		return inTransaction(() -> {
			boolean moved = write(from, to);
			if (moved) {
				work.run();
				if (this.deferral != null) {
					this.deferral.apply(this.jdbc);
				}
			}
			return moved;
		});
	}

	/** Corrects the position that the current {@link #move} has written. */
	void takeBack(Position written, Position reached) {
		if (!write(written, reached)) {
			throw new PositionUnavailableException("The position has changed within its transaction", null);
		}
	}

	/**
	 * Fills the tables. Emptying them may commit the transaction, as TRUNCATE does in
	 * many databases. So the row is marked first, and gets its new position only when
	 * everything is done.
	 * @param log log of the projection
	 * @param marked runs once the mark is committed
	 * @return whether the position was unchanged; otherwise, the work is rolled back
	 */
	boolean startOver(Position from, Position to, ReplicatedLog<?> log, Runnable marked, Runnable work) {
		Position starting = this.table.startingOver(to);
		if (!move(from, starting, () -> {
		})) {
			return false;
		}
		marked.run();
		Position locked = this.table.startingOver(to);
		Supplier<Boolean> fill = () -> inTransaction(() -> {
			if (!write(starting, locked)) {
				return false;
			}
			work.run();
			return write(locked, to);
		});
		boolean shared = this.sharedLogs || log.status().configuration().nodes().size() > 1;
		return (shared && !this.named && this.table.commitsAtTruncate()) ? alone(from.key(), fill) : fill.get();
	}

	/**
	 * Such a commit releases the lock of the row. This second lock is in another
	 * transaction: its row is never visible to others, and they wait to write it.
	 */
	private boolean alone(String key, Supplier<Boolean> fill) {
		return this.transactions.runApplicationCode(TransactionDefinition.ISOLATION_DEFAULT, (status) -> {
			status.setRollbackOnly();
			run("The projection can't be locked", () -> {
				this.table.lock(key);
				return key;
			});
			return fill.get();
		});
	}

	private boolean inTransaction(Supplier<Boolean> work) {
		try {
			return execute(work);
		}
		// It would end the subscription, and there would be no further attempt.
		catch (Error ex) {
			throw new IllegalStateException(ex.toString(), ex);
		}
	}

	private boolean execute(Supplier<Boolean> work) {
		return this.transactions.runApplicationCode(TransactionDefinition.ISOLATION_DEFAULT, (status) -> {
			if (!TransactionSynchronizationManager.hasResource(dataSource())) {
				throw new IllegalStateException(
						("%s does not manage the transactions of the data source. Set the 'transactionManager'"
								+ " of the projection")
							.formatted(manager()));
			}
			boolean done = work.get();
			if (!done) {
				status.setRollbackOnly();
			}
			return done;
		});
	}

	/** Waits while another node is doing the same. */
	private boolean write(Position from, Position to) {
		try {
			return this.table.write(from, to);
		}
		catch (DuplicateKeyException ex) {
			return false;
		}
		catch (DataAccessException ex) {
			throw new PositionUnavailableException("The position can't be written", ex);
		}
	}

	/**
	 * Records a skipped event, in the current transaction. A projection that has started
	 * over may have skipped it before.
	 */
	void skip(String key, Event<?> event, String content, String reason) {
		this.jdbc.update("DELETE FROM omnipaxos_skipped_event WHERE name = ? AND event = ?", key, event.key());
		this.jdbc.update("INSERT INTO omnipaxos_skipped_event (name, event, content, reason, skipped_at)"
				+ " VALUES (?, ?, ?, ?, ?)", key, event.key(), content, reason, Timestamp.from(Instant.now()));
	}

}
