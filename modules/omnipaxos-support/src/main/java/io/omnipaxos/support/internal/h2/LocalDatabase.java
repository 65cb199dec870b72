package io.omnipaxos.support.internal.h2;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the database behind a connection. */
final class LocalDatabase {

	private static final Logger logger = LoggerFactory.getLogger(LocalDatabase.class);

	private static final Pattern OUR_TABLES = Pattern.compile("(?i)omnipaxos_(?!work_start|work_step).+");

	private LocalDatabase() {
	}

	/** Returns {@code null} unless the database is a file that this process writes. */
	static @Nullable Database of(Connection connection) throws SQLException {
		if (!(unwrapped(connection) instanceof JdbcConnection own)
				|| !(own.getSession() instanceof SessionLocal session)) {
			return null;
		}
		try {
			Database database = session.getDatabase();
			return (database.isPersistent() && !database.getStore().getMvStore().isReadOnly()) ? database : null;
		}
		catch (DbException closed) {
			throw closed.getSQLException();
		}
	}

	static boolean isAdmin(Connection connection) {
		return unwrapped(connection) instanceof JdbcConnection own && own.getSession() instanceof SessionLocal session
				&& session.getUser().isAdmin();
	}

	/** Returns whether the connection leads to a local file with logs or projections. */
	static boolean hasOurTables(Connection connection) throws SQLException {
		Database database = of(connection);
		return database != null && database.getAllTablesAndViews()
			.stream()
			.anyMatch((table) -> OUR_TABLES.matcher(table.getName()).matches());
	}

	/** A proxy may refuse to be unwrapped, or wrap the result again. */
	private static Connection unwrapped(Connection connection) {
		try {
			return connection.unwrap(JdbcConnection.class);
		}
		catch (SQLException | UnsupportedOperationException ex) {
			logger.debug("Can't reach H2 through {}", connection.getClass(), ex);
			return connection;
		}
	}

}
