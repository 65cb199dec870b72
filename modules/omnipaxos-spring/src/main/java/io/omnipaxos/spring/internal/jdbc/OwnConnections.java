package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.sql.DataSource;

import io.omnipaxos.support.internal.shared.DatabaseKind;
import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.util.ClassUtils;

/**
 * Connections to the database of a data source that no request can hold, because they are
 * not in its pool. Requests may hold all of those while they wait for the library. Where
 * no such connection can be opened, one of the pool is used. Thread-safe.
 */
public final class OwnConnections extends AbstractDataSource {

	/** Version 7 has introduced this type. */
	static final boolean HAS_HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariCredentialsProvider",
			OwnConnections.class.getClassLoader());

	private static final Logger log = LoggerFactory.getLogger(OwnConnections.class);

	private final DataSource dataSource;

	private final boolean derived;

	private final @Nullable String url;

	private volatile boolean borrowing;

	private OwnConnections(DataSource dataSource, boolean derived, @Nullable String url) {
		this.url = url;
		this.dataSource = dataSource;
		this.derived = derived;
		this.borrowing = !derived;
	}

	/** Returns connections to the same server, whose sessions may have other settings. */
	public static OwnConnections toServerOf(DataSource dataSource) {
		return new OwnConnections(dataSource, true, null);
	}

	/**
	 * Returns connections that find the same tables, as the same user. A wrapper of the
	 * pool may change either, so this connects both ways, and compares.
	 */
	public static OwnConnections like(DataSource dataSource) {
		OwnConnections own = toServerOf(dataSource);
		try (Connection pooled = dataSource.getConnection(); Connection opened = own.openInTime()) {
			if (opened != null && describe(opened).equals(describe(pooled))) {
				return own;
			}
		}
		catch (SQLException | RuntimeException ex) {
			log.debug("No connection can be opened outside the pool", ex);
		}
		return new OwnConnections(dataSource, false, null);
	}

	/**
	 * Returns connections to another URL with the settings and the current password of a
	 * pool, if that is one of HikariCP.
	 */
	public static Optional<OwnConnections> at(String url, DataSource dataSource) throws SQLException {
		return (HAS_HIKARI && HikariConnections.hasCredentials(dataSource))
				? Optional.of(new OwnConnections(dataSource, true, url)) : Optional.empty();
	}

	private static List<String> describe(Connection connection) throws SQLException {
		return Statements.within(Sessions.SILENCE, connection, (open) -> {
			List<String> facts = new ArrayList<>(Statements.run(open, (DatabaseKind.of(open) == DatabaseKind.POSTGRESQL)
					? "SELECT current_user, current_schemas(false)" : "SELECT current_user"));
			facts.add("%s %s %s".formatted(open.getMetaData().getURL(), open.getCatalog(), open.getSchema()));
			// A rollback would undo what the pool has set in a new connection.
			if (!open.getAutoCommit()) {
				open.commit();
			}
			return facts;
		});
	}

	/**
	 * Returns the schema that the pool sets, if its connections have lost it. Without
	 * auto-commit, HikariCP sets it in a transaction, which PostgreSQL may roll back.
	 */
	public @Nullable String schemaLostByPool() {
		try {
			return (HAS_HIKARI && !this.derived) ? HikariConnections.lostSchema(this.dataSource) : null;
		}
		catch (SQLException | RuntimeException ex) {
			log.debug("The pool can't be checked, and its first use reports why", ex);
			return null;
		}
	}

	/** Returns whether connections come from the pool, or some have had to. */
	public boolean isBorrowing() {
		return this.borrowing;
	}

	@Override
	public Connection getConnection() throws SQLException {
		try {
			Connection opened = this.derived ? openInTime() : null;
			if (opened != null) {
				return opened;
			}
		}
		catch (SQLException ex) {
			if (this.url != null || !SqlFault.isLoginRefused(ex)) {
				throw ex;
			}
			log.warn(
					"The database refuses a connection outside the application's pool, so one of the pool is used."
							+ " Each instance needs up to three more than its pool has. The database said: {}",
					ex.getMessage());
		}
		this.borrowing = true;
		return this.dataSource.getConnection();
	}

	/** Drivers have no limit for a server that accepts a socket, and then is silent. */
	private @Nullable Connection openInTime() throws SQLException {
		CompletableFuture<@Nullable Connection> opened = new CompletableFuture<>();
		Background.CALLS.execute(() -> open(opened));
		try {
			return opened.orTimeout(Sessions.SILENCE.toMillis(), TimeUnit.MILLISECONDS).join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof SQLException failure) {
				throw failure;
			}
			// A provider of credentials may fail for a while, too.
			throw new SQLTransientConnectionException(
					(ex.getCause() instanceof TimeoutException)
							? "The database has not accepted a connection within %s seconds".formatted(
									Sessions.SILENCE.toSeconds())
							: "No connection can be opened: " + ex.getCause(),
					"08001", ex.getCause());
		}
	}

	private void open(CompletableFuture<@Nullable Connection> opened) {
		try {
			Connection connection = (this.dataSource instanceof AbstractDriverBasedDataSource)
					? this.dataSource.getConnection()
					: HAS_HIKARI ? HikariConnections.open(this.dataSource, this.url) : null;
			if (!opened.complete(connection) && connection != null) {
				connection.close();
			}
		}
		catch (SQLException | RuntimeException | Error ex) {
			opened.completeExceptionally(ex);
		}
	}

	@Override
	public Connection getConnection(String username, String password) throws SQLException {
		throw new SQLFeatureNotSupportedException("These connections have the user of their data source");
	}

}
