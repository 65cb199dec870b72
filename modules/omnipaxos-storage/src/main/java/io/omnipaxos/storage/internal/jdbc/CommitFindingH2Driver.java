package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

import io.omnipaxos.storage.jdbc.H2CommitFinder;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import org.h2.Driver;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * H2's driver, which adds two settings to the URL of databases in files: the
 * {@link H2CommitFinder}, and {@code WRITE_DELAY=0}. It also protects the file from power
 * cuts and interrupts, from the first connection on. {@link LastCommits} configures
 * connection pools to use it.
 * <p>
 * H2 forgets a {@code SET WRITE_DELAY 0} when it opens the file again. Until the next
 * one, it writes in the background. After 45 seconds without a commit, H2 2.5.252 may
 * then drop the last one from its list, and fail at the next.
 */
public final class CommitFindingH2Driver extends Driver {

	private static final Map<String, String> SETTINGS = Map.of("DATABASE_EVENT_LISTENER",
			"'%s'".formatted(H2CommitFinder.class.getName()), "WRITE_DELAY", "0");

	/**
	 * Errors of H2 if the user is not an administrator, or the listener can't be loaded.
	 */
	private static final Set<Integer> REFUSALS = Set.of(ErrorCode.ADMIN_RIGHTS_REQUIRED,
			ErrorCode.ERROR_SETTING_DATABASE_EVENT_LISTENER_2);

	static {
		try {
			// HikariCP logs a warning if a driver is not registered.
			DriverManager.registerDriver(new CommitFindingH2Driver());
		}
		catch (SQLException ex) {
			throw new ExceptionInInitializerError(ex);
		}
	}

	/** Creates a driver. Called by connection pools. */
	public CommitFindingH2Driver() {
	}

	@Override
	public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
		if (LastCommits.fileOf(url) == null) {
			return super.connect(url, info);
		}
		Connection connection = connectWithSettings(url, info);
		try {
			if (!LastCommits.isCandidate(url)) {
				EmbeddedH2.protect(connection);
			}
			else if (!EmbeddedH2.protectIfUsed(connection)) {
				EmbeddedH2.shield(connection);
			}
			return connection;
		}
		catch (SQLException | RuntimeException ex) {
			try (connection) {
				throw ex;
			}
		}
	}

	private Connection connectWithSettings(String url, @Nullable Properties info) throws SQLException {
		Properties more = (info != null) ? (Properties) info.clone() : new Properties();
		String typed = url.toUpperCase(Locale.ROOT);
		SETTINGS.forEach((name, value) -> {
			if (!typed.contains(name)) {
				more.setProperty(name, value);
			}
		});
		try {
			return super.connect(url, more);
		}
		catch (SQLException ex) {
			if (!REFUSALS.contains(ex.getErrorCode())) {
				throw ex;
			}
			LastCommits.findLastCommits(url);
			return super.connect(url, info);
		}
	}

}
