package io.omnipaxos.spring.internal.work;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import io.omnipaxos.support.internal.h2.EmbeddedH2;
import io.omnipaxos.support.internal.h2.OpenFile;
import io.omnipaxos.support.internal.h2.PoolUrl;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import io.omnipaxos.support.internal.threads.CalmThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;

/**
 * Makes commits durable before the log records what depends on them. H2 writes a commit
 * up to half a second later, and never syncs it. Does nothing for other databases.
 * Thread-safe.
 */
final class H2Commits {

	private static final Logger logger = LoggerFactory.getLogger(H2Commits.class);

	private static final Pattern IN_MEMORY = Pattern.compile("jdbc:h2:(.*/)?mem:.*");

	private static final int ADMIN_RIGHTS_REQUIRED = 90040;

	private final JdbcTemplate jdbc;

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean denied;

	/** Whether there is a file that only a connection can sync. */
	private volatile boolean unreachable;

	/** The file of the data source, for steps that have no connection. */
	private volatile @Nullable OpenFile file;

	private volatile boolean searched = !ClassUtils.isPresent("org.h2.Driver", H2Commits.class.getClassLoader());

	H2Commits(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	/** Syncs all commits that the current transaction can have seen. */
	void sync() {
		prepareSync().run();
	}

	/** Returns what syncs the database of the current transaction, also after its end. */
	Runnable prepareSync() {
		return Objects.requireNonNull(this.jdbc.execute(this::syncOf));
	}

	private Runnable syncOf(Connection connection) throws SQLException {
		if (!isH2OnDisk(connection) || this.denied) {
			return () -> {
			};
		}
		OpenFile own = EmbeddedH2.fileOf(connection);
		return (own != null) ? () -> calmly(own::sync)
				: () -> this.jdbc.execute((Connection lent) -> calmly(() -> checkpoint(lent)));
	}

	/** Looks for the file, which H2 may have opened again. */
	void findFile() {
		this.jdbc.execute((Connection connection) -> {
			this.file = isH2OnDisk(connection) ? EmbeddedH2.fileOf(connection) : null;
			this.unreachable = isH2OnDisk(connection) && this.file == null;
			return true;
		});
		this.searched = true;
	}

	/** Syncs what the code of a plain step may have committed. */
	void syncChanges() {
		try {
			if (!this.searched && PoolUrl.mayBeEmbeddedH2(Objects.requireNonNull(this.jdbc.getDataSource()))) {
				findFile();
			}
		}
		catch (RuntimeException ex) {
			logger.debug("A step may not need the database. The relay looks for it again, and reports a failure", ex);
		}
		this.searched = true;
		OpenFile known = this.file;
		if (known != null && known.hasChanged()) {
			calmly(known::sync);
		}
		else if (this.unreachable) {
			warnOnce();
		}
	}

	private static boolean isH2OnDisk(Connection connection) throws SQLException {
		return DatabaseKind.of(connection) == DatabaseKind.H2
				&& !IN_MEMORY.matcher(connection.getMetaData().getURL()).matches();
	}

	private void checkpoint(Connection connection) throws SQLException {
		try {
			EmbeddedH2.sync(connection);
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != ADMIN_RIGHTS_REQUIRED) {
				throw ex;
			}
			this.denied = true;
			warnOnce();
		}
	}

	private void warnOnce() {
		if (this.warned.compareAndSet(false, true)) {
			logger.warn("After a crash, a job or step may be done although H2 has lost its changes. To prevent that,"
					+ " give the user of the data source admin rights, and restart the application. If H2 is a server,"
					+ " also write only in transactional jobs and steps");
		}
	}

	/** A step may be interrupted at any time, which can close the file. */
	private static boolean calmly(Sync sync) {
		try (CalmThreads threads = new CalmThreads()) {
			return threads.callInAnyCase(() -> {
				try {
					sync.run();
					return true;
				}
				catch (SQLException ex) {
					throw new DataAccessResourceFailureException("H2 can't write its commits to the disk", ex);
				}
			});
		}
	}

	@FunctionalInterface
	private interface Sync {

		void run() throws SQLException;

	}

}
