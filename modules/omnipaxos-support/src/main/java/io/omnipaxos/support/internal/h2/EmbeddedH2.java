package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the file of an H2 database in this process from power cuts and interrupts, and
 * keeps it small. This class can be loaded with any version of H2. Thread-safe.
 */
public final class EmbeddedH2 {

	/** The build of H2 2.5.252. H2 numbers its builds across all versions. */
	static final int FIRST_BUILD = 252;

	private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.(\\d+)");

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedH2.class);

	private static final AtomicBoolean warned = new AtomicBoolean();

	private EmbeddedH2() {
	}

	/**
	 * Refuses a version of H2 that may overwrite data which it still needs.
	 * @param version version as the database reports it
	 */
	public static void checkVersion(String version) throws SQLException {
		Matcher numbers = VERSION.matcher(version);
		if (numbers.lookingAt() && Integer.parseInt(numbers.group(1)) < FIRST_BUILD) {
			throw new SQLException(("OmniPaxos needs H2 2.5.%s or later, but this is H2 %s, which can lose confirmed"
					+ " writes in a crash. Use the version of H2 that Spring Boot 4.2 brings")
				.formatted(FIRST_BUILD, numbers.group()));
		}
	}

	/**
	 * Protects a database until H2 closes it. Does nothing for a server, a database in
	 * memory, or one that is protected already. If this version of H2 lacks the means, it
	 * warns once, and leaves the database as it is.
	 * @return whether the database is protected
	 * @throws SQLException if it is a file of an H2 that is {@linkplain #checkVersion too
	 * old}
	 */
	public static boolean protect(Connection connection) throws SQLException {
		try {
			H2Store store = H2Store.of(connection);
			if (store != null) {
				store.protect();
			}
			return store != null;
		}
		catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError ex) {
			checkVersion(connection.getMetaData().getDatabaseProductVersion());
			warn(connection, ex);
			return false;
		}
	}

	/**
	 * {@linkplain #protect Protects} a database if it has the tables of logs or
	 * projections.
	 * @return whether it has them, and is protected
	 */
	public static boolean protectIfUsed(Connection connection) throws SQLException {
		try {
			return LocalDatabase.hasOurTables(connection) && protect(connection);
		}
		catch (LinkageError ex) {
			warn(connection, ex);
			return false;
		}
	}

	/**
	 * Protects a database from interrupts and from the end of the process, and keeps it
	 * small. Its commits are not synced, so a power cut may damage it.
	 */
	public static void shield(Connection connection) throws SQLException {
		try {
			H2Store store = H2Store.of(connection);
			if (store != null) {
				store.shield();
			}
		}
		catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError ex) {
			warn(connection, ex);
		}
	}

	/**
	 * Looks for what an interrupted {@code ALTER TABLE} has left in a file with logs or
	 * projections. This may commit the connection's transaction.
	 * @throws IllegalStateException if a table has lost its rows
	 */
	public static void checkTableCopies(Connection connection) throws SQLException {
		if (protectIfUsed(connection)) {
			TableCopy.checkAll(connection);
		}
	}

	/**
	 * Returns the file of a database, and protects it if that leaves commits their speed.
	 * @return {@code null} if it can't be reached, or if the user has no admin rights
	 */
	public static @Nullable OpenFile fileOf(Connection connection) throws SQLException {
		try {
			H2Store store = H2Store.of(connection);
			return (store != null && LocalDatabase.isAdmin(connection)) ? store.openFile() : null;
		}
		catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError ex) {
			warn(connection, ex);
			return null;
		}
	}

	/**
	 * Returns whether a database is known to be an unencrypted file that this process
	 * writes.
	 */
	public static boolean isPlainFile(Connection connection) throws SQLException {
		try {
			H2Store store = H2Store.of(connection);
			return store != null && !store.isEncrypted();
		}
		catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError ex) {
			warn(connection, ex);
			return false;
		}
	}

	/**
	 * Lets the next queries read the file, except for the top page of each table.
	 * @return {@code false} if the file has lost its header, or such a page of the logs
	 */
	public static boolean reread(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			// Any such statement keeps all sessions from reusing the result of a query.
			statement.execute("set @omnipaxos = null");
			H2Store store = H2Store.of(connection);
			return store == null || store.reread();
		}
		catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError ex) {
			warn(connection, ex);
			return true;
		}
	}

	/** Forces all commits to the disk. */
	public static void sync(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("checkpoint sync");
		}
	}

	/**
	 * Forces all commits of an unprotected database to the disk. If possible, it then
	 * frees the space that they have made obsolete.
	 * @param number counts the calls for this database
	 */
	public static void syncAndReclaim(Connection connection, long number) throws SQLException {
		try {
			SyncedSpace.syncAndReclaim(connection, number);
		}
		catch (LinkageError ex) {
			warn(connection, ex);
			sync(connection);
		}
	}

	private static void warn(Connection connection, Throwable cause) throws SQLException {
		if (warned.compareAndSet(false, true)) {
			logger.warn(
					"OmniPaxos can't protect the file of H2 {}. A power cut may damage the file, an interrupt may"
							+ " close it, and it may grow large. Use H2 2.5.252 ({})",
					connection.getMetaData().getDriverVersion(), cause.toString());
		}
	}

	/**
	 * Returns the hook with which H2 closes its databases, or {@code null} without H2.
	 */
	public static @Nullable Thread shutdownHook(@Nullable ClassLoader loader) throws ReflectiveOperationException {
		try {
			Field hook = Class.forName("org.h2.engine.OnExitDatabaseCloser", false, loader)
				.getDeclaredField("INSTANCE");
			hook.setAccessible(true);
			return (hook.get(null) instanceof Thread thread) ? thread : null;
		}
		catch (ClassNotFoundException ex) {
			return null;
		}
	}

	/** Takes H2's hook from the JVM, also if H2 only opens its first database later. */
	public static void withdraw(Thread hook) throws ReflectiveOperationException {
		synchronized (hook.getClass()) {
			PrivateMembers.field(hook.getClass(), "registered", boolean.class).setBoolean(null, true);
			Runtime.getRuntime().removeShutdownHook(hook);
		}
	}

}
