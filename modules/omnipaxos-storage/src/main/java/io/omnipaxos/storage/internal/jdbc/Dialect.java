package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import io.omnipaxos.support.internal.shared.DatabaseKind;
import org.jspecify.annotations.Nullable;

/**
 * Differences between databases: how to make a commit durable, and how to find out
 * whether a session still exists. Contains no connection, and is shared by all
 * connections of a node.
 */
interface Dialect {

	/**
	 * Returns the platform as Spring Boot names it, which is part of the name of the
	 * schema script.
	 */
	String platform();

	/**
	 * Returns a statement of standard SQL as this database needs it. No way to limit the
	 * rows of a result works in all: H2 refuses {@code limit} in some of its modes.
	 */
	default String translate(String sql) {
		return sql;
	}

	/**
	 * Returns why commits are not durable in this database, or {@code null} if they are.
	 */
	@Nullable String weakness();

	/**
	 * Returns whether a power cut leaves the file of H2 intact, or nothing for another
	 * database.
	 */
	default Optional<Boolean> isH2Protected() {
		return Optional.empty();
	}

	/** Returns whether the data are always lost when the process ends. */
	default boolean isInMemory() {
		return false;
	}

	/**
	 * Returns the file of the database, if this process writes it and syncs every commit,
	 * otherwise {@code null}.
	 */
	default @Nullable Path file() {
		return null;
	}

	/** Returns whether a {@link Journal} may be kept next to that file. */
	default boolean takesJournal() {
		return false;
	}

	/**
	 * Returns whether interrupting a thread that uses the database closes it for all
	 * others.
	 */
	default boolean isHarmedByInterrupts() {
		return false;
	}

	/**
	 * Configures a connection so that its commits are durable, if this is possible.
	 * @return statements that restore the settings of the session
	 */
	default List<String> makeDurable(Connection connection) throws SQLException {
		return List.of();
	}

	/**
	 * Configures a session so that the server does not end it while its owner exists, if
	 * this is possible.
	 * @return statements that restore the settings of the session
	 */
	default List<String> makeLasting(Connection connection) throws SQLException {
		return List.of();
	}

	/**
	 * Configures a session so that its commits gather no statistics, if they would.
	 * @return statements that restore the settings of the session
	 */
	default List<String> skipStatistics(Connection connection) throws SQLException {
		return List.of();
	}

	/**
	 * Returns when everything that was committed on the connection is on the disk. This
	 * is immediate if commits are synchronous, or if nothing more can be done.
	 */
	default void force(Connection connection) throws SQLException {
	}

	/**
	 * Runs a writing transaction until it is on the disk. If the database can't handle
	 * concurrent writes correctly, they run one at a time.
	 */
	default <T> T writing(Database.Attempt<T> transaction) throws SQLException {
		return transaction.run();
	}

	/** Returns a name for the connection's session that no other session ever has. */
	String session(Connection connection) throws SQLException;

	/** Removes the name from the connection's session, which remains open. */
	default void forget(Connection connection, String session) throws SQLException {
	}

	/** Returns whether the session with that name still exists. */
	boolean isAlive(Connection connection, String session) throws SQLException;

	/** Returns the dialect for the database of a connection. */
	static Dialect of(Connection connection) throws SQLException {
		return switch (DatabaseKind.of(connection)) {
			case H2 -> H2Dialect.of(connection);
			case MARIADB -> InnoDbDialect.of(connection, "mariadb");
			case MYSQL -> InnoDbDialect.of(connection, "mysql");
			case POSTGRESQL -> PostgreSqlDialect.of(connection);
			default -> new UnknownDialect(connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT));
		};
	}

}
