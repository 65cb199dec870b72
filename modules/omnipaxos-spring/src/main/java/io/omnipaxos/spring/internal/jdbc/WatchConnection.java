package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.jdbc.Sessions.Session;

/**
 * The connection of a {@link TransactionWatch}. It may be one of a pool, so it is left as
 * it was found. For one thread at a time.
 */
final class WatchConnection implements AutoCloseable {

	/** Leaves time to replace a silent connection before the server ends its session. */
	private static final Duration LIMIT = Sessions.SILENCE.dividedBy(2);

	private final Connection connection;

	private final Sessions sessions;

	private final boolean autoCommit;

	private final String undo;

	private Set<Long> vouched = Set.of();

	private WatchConnection(Connection connection, Sessions sessions) throws SQLException {
		this.connection = connection;
		this.sessions = sessions;
		this.autoCommit = connection.getAutoCommit();
		this.undo = Statements.within(LIMIT, connection, sessions::beginWatch);
	}

	static WatchConnection open(DataSource source, Sessions sessions) throws SQLException {
		Connection connection = source.getConnection();
		try {
			return new WatchConnection(connection, sessions);
		}
		catch (SQLException | RuntimeException ex) {
			try (connection) {
				connection.abort(Runnable::run);
				throw ex;
			}
		}
	}

	/** Vouches for these sessions only, and returns all sessions by their IDs. */
	Map<Long, Session> vouchFor(Set<Long> own) throws SQLException {
		return Statements.within(LIMIT, this.connection, (open) -> {
			this.sessions.vouch(open, this.vouched, own);
			this.vouched = own;
			Map<Long, Session> all = new HashMap<>();
			try (Statement statement = open.createStatement();
					ResultSet row = statement.executeQuery(this.sessions.list())) {
				while (row.next()) {
					all.put(row.getLong(1), new Session(row.getLong(1), row.getBoolean(2), row.getBoolean(3),
							row.getBoolean(4), row.getBoolean(5), row.getBoolean(6)));
				}
			}
			return all;
		});
	}

	void end(long session) throws SQLException {
		Statements.within(LIMIT, this.connection, (open) -> Statements.run(open, this.sessions.end(session)));
	}

	@Override
	public void close() throws SQLException {
		try (this.connection) {
			Statements.within(LIMIT, this.connection, (open) -> {
				this.sessions.vouch(open, this.vouched, List.of());
				Statements.run(open, this.undo);
				open.setAutoCommit(this.autoCommit);
				return open;
			});
		}
	}

}
