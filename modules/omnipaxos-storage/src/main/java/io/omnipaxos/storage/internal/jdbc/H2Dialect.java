package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

import io.omnipaxos.storage.jdbc.H2CommitFinder;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * H2 commits to memory and writes in the background. With {@code WRITE_DELAY 0}, a commit
 * writes the data itself, and {@code CHECKPOINT SYNC} then forces the file to the disk.
 * <p>
 * Both are needed. With a write delay, another thread may have taken over a commit that
 * it has not written yet, and {@code CHECKPOINT SYNC} would force a file without it.
 * <p>
 * H2 writes a consistent state of each table, but not of all tables together. If the
 * process is killed, a concurrent transaction may be stored partly, or lock its rows
 * permanently. {@link EmbeddedH2} can't prevent that everywhere, so the logs write one
 * after the other.
 */
final class H2Dialect implements Dialect {

	private static final Logger logger = LoggerFactory.getLogger(H2Dialect.class);

	private static final Pattern IN_MEMORY = Pattern.compile("jdbc:h2:(.*/)?mem:.*");

	private static final int ADMIN_RIGHTS_REQUIRED = 90040;

	/** In upper case, in case the database is configured for case-sensitive names. */
	private static final String SESSION = "SESSION_ID || '@' || extract(epoch from SESSION_START)";

	private final boolean inMemory;

	private final @Nullable String weakness;

	private final @Nullable Path file;

	private final boolean takesJournal;

	private final ReentrantLock writing = new ReentrantLock();

	private volatile boolean unprotected;

	/** Guarded by {@link #writing}. */
	private long syncs;

	private H2Dialect(boolean inMemory, @Nullable String weakness, @Nullable Path file, boolean takesJournal) {
		this.takesJournal = takesJournal;
		this.file = file;
		this.inMemory = inMemory;
		this.weakness = weakness;
	}

	static H2Dialect of(Connection connection) throws SQLException {
		String url = connection.getMetaData().getURL();
		if (IN_MEMORY.matcher(url).matches()) {
			return new H2Dialect(true, "it is an H2 database in memory", null, false);
		}
		EmbeddedH2.checkVersion(connection.getMetaData().getDatabaseProductVersion());
		if (LastCommits.mayHaveMissed(url)) {
			logger.warn("H2 opened {} before OmniPaxos could search for its last commits. After a crash, some of them"
					+ " may be lost. Add ;DATABASE_EVENT_LISTENER='{}' to the URL of the data source, and restart the"
					+ " node", url, H2CommitFinder.class.getName());
		}
		EmbeddedH2.protect(connection);
		try {
			EmbeddedH2.sync(connection);
			Path file = LastCommits.fileOf(url);
			boolean found = file != null && Files.exists(file);
			return new H2Dialect(false, null, found ? file : null, found && EmbeddedH2.isPlainFile(connection));
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() == ADMIN_RIGHTS_REQUIRED) {
				return new H2Dialect(false,
						"H2 writes asynchronously, and the user of the data source has no admin rights to change that",
						null, false);
			}
			throw ex;
		}
	}

	@Override
	public String platform() {
		return "h2";
	}

	@Override
	public @Nullable String weakness() {
		return this.weakness;
	}

	/**
	 * H2 uses channels, which Java closes when a thread that uses them is interrupted.
	 * {@link EmbeddedH2} can't prevent that while H2 opens a file, or in an unknown
	 * version.
	 */
	@Override
	public boolean isHarmedByInterrupts() {
		return true;
	}

	@Override
	public @Nullable Path file() {
		return this.file;
	}

	/**
	 * A journal is not encrypted, so it would expose the entries of an encrypted file.
	 */
	@Override
	public boolean takesJournal() {
		return this.takesJournal;
	}

	@Override
	public Optional<Boolean> isH2Protected() {
		return Optional.of(this.weakness == null && !this.unprotected);
	}

	@Override
	public boolean isInMemory() {
		return this.inMemory;
	}

	/** This applies to the whole database, until H2 opens it again. */
	@Override
	public List<String> makeDurable(Connection connection) throws SQLException {
		this.unprotected = !EmbeddedH2.protect(connection);
		if (this.weakness == null) {
			writing(() -> {
				execute(connection, "set write_delay 0");
				return connection;
			});
		}
		return List.of();
	}

	/**
	 * After some thousand changes of a table, a commit of H2 analyses a thousand of its
	 * rows, which may be hundreds of megabytes. It leaves that out in a session that has
	 * a query timeout. {@code ANALYZE_AUTO=0} would also change the application's plans.
	 */
	@Override
	public List<String> skipStatistics(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			if (statement.getQueryTimeout() > 0) {
				return List.of();
			}
			statement.execute("set query_timeout " + Integer.MAX_VALUE);
			return List.of("set query_timeout 0");
		}
	}

	@Override
	public void force(Connection connection) throws SQLException {
		if (this.weakness == null) {
			writing(() -> {
				if (this.unprotected) {
					EmbeddedH2.syncAndReclaim(connection, ++this.syncs);
				}
				else {
					EmbeddedH2.sync(connection);
				}
				return connection;
			});
		}
	}

	@Override
	public <T> T writing(Database.Attempt<T> transaction) throws SQLException {
		if (this.inMemory) {
			return transaction.run();
		}
		this.writing.lock();
		try {
			return transaction.run();
		}
		finally {
			this.writing.unlock();
		}
	}

	private static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	@Override
	public String session(Connection connection) throws SQLException {
		return Sql.row(connection,
				"select " + SESSION + " from INFORMATION_SCHEMA.SESSIONS where SESSION_ID = session_id()",
				(row) -> row.getString(1));
	}

	@Override
	public boolean isAlive(Connection connection, String session) throws SQLException {
		return Sql.row(connection, "select count(*) from INFORMATION_SCHEMA.SESSIONS where " + SESSION + " = ?",
				(row) -> row.getInt(1) > 0, session);
	}

}
