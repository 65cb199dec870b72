package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A connection from a pool that the application also uses. All changed settings are
 * restored before it is returned, because not every pool does that.
 */
final class LentConnection implements AutoCloseable {

	private final Connection connection;

	private final Deque<Change> undoing = new ArrayDeque<>();

	LentConnection(Connection connection) {
		this.connection = connection;
	}

	Connection connection() {
		return this.connection;
	}

	/** Sets whether each statement is a separate transaction. */
	void setAutoCommit(boolean autoCommit) throws SQLException {
		boolean before = this.connection.getAutoCommit();
		this.connection.setAutoCommit(autoCommit);
		this.undoing.push(() -> this.connection.setAutoCommit(before));
	}

	/** Sets how long the driver waits for the server before it closes the connection. */
	void setNetworkTimeout(int millis) throws SQLException {
		int before = this.connection.getNetworkTimeout();
		this.connection.setNetworkTimeout(Runnable::run, millis);
		this.undoing.push(() -> this.connection.setNetworkTimeout(Runnable::run, before));
	}

	/** Sets the isolation level to READ COMMITTED. */
	void readCommitted() throws SQLException {
		setIsolation(Connection.TRANSACTION_READ_COMMITTED);
	}

	void setIsolation(int level) throws SQLException {
		int before = this.connection.getTransactionIsolation();
		if (before != level) {
			this.connection.setTransactionIsolation(level);
			this.undoing.push(() -> this.connection.setTransactionIsolation(before));
		}
	}

	/**
	 * Changes settings of the session.
	 * @param change makes the change, and returns the statements that restore the
	 * settings
	 */
	void changeSession(Database.Work<List<String>> change) throws SQLException {
		change.on(this.connection).forEach((sql) -> this.undoing.push(() -> execute(sql)));
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/**
	 * Returns the connection after an operation has failed, possibly because of the
	 * connection. Does not return it if its database is closed, see
	 * {@link SqlFailures#isDatabaseClosed}.
	 */
	void closeAfter(Throwable failure) {
		if (SqlFailures.isDatabaseClosed(failure)) {
			return;
		}
		try {
			close();
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
		}
	}

	/** Returns the connection without any further calls to the database. */
	void abandonAfter(Throwable failure) {
		try {
			this.connection.close();
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
		}
	}

	/** Returns the connection. A transaction that was not committed is rolled back. */
	@Override
	public void close() throws SQLException {
		try (Connection returned = this.connection) {
			if (!returned.getAutoCommit()) {
				returned.rollback();
				// The isolation level can't be changed within a transaction.
				returned.setAutoCommit(true);
			}
			while (!this.undoing.isEmpty()) {
				this.undoing.pop().make();
			}
		}
	}

	/** A change of a setting, or its restoration. */
	@FunctionalInterface
	private interface Change {

		void make() throws SQLException;

	}

}
