package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL returns from a commit when it is on the disk, unless it is configured
 * otherwise. The session requests this itself, but can't change a server with
 * {@code fsync = off}. A session is identified by an advisory lock that it holds, which
 * the server releases when the session ends. Process ids are not sufficient: they are all
 * that a role can see of other roles' sessions, and are reused soon.
 */
final class PostgreSqlDialect implements Dialect {

	private final @Nullable String weakness;

	private PostgreSqlDialect(@Nullable String weakness) {
		this.weakness = weakness;
	}

	static PostgreSqlDialect of(Connection connection) throws SQLException {
		// Neon runs without fsync, as other servers keep its log.
		boolean forces = Sql.isTrue(connection, "select current_setting('fsync') = 'on'"
				+ " or coalesce(current_setting('neon.timeline_id', true), '') <> ''");
		return new PostgreSqlDialect(forces ? null : "the PostgreSQL server runs with fsync = off");
	}

	@Override
	public String platform() {
		return "postgresql";
	}

	@Override
	public @Nullable String weakness() {
		return this.weakness;
	}

	@Override
	public List<String> makeDurable(Connection connection) throws SQLException {
		return "off".equals(ask(connection, "show synchronous_commit")) ? set(connection, "synchronous_commit", "on")
				: List.of();
	}

	/**
	 * Makes the server detect within half a minute that an owner's machine is
	 * unreachable, and prevents it from ending idle sessions, which it can do since
	 * version 14.
	 */
	@Override
	public List<String> makeLasting(Connection connection) throws SQLException {
		List<String> undoing = new ArrayList<>();
		undoing.addAll(set(connection, "tcp_keepalives_idle", "10"));
		undoing.addAll(set(connection, "tcp_keepalives_interval", "5"));
		undoing.addAll(set(connection, "tcp_keepalives_count", "4"));
		undoing.addAll(set(connection, "idle_session_timeout", "0"));
		return undoing;
	}

	/**
	 * Changes settings that the server supports, and returns the statements that restore
	 * them.
	 */
	private static List<String> set(Connection connection, String name, String value) throws SQLException {
		List<String> undoing = Sql.rows(connection, "select setting from pg_settings where name = ?",
				(row) -> "set %s = '%s'".formatted(name, row.getString(1)), name);
		if (!undoing.isEmpty()) {
			Sql.change(connection, "set %s = '%s'".formatted(name, value));
		}
		return undoing;
	}

	private static String ask(Connection connection, String question) throws SQLException {
		return Sql.row(connection, question, (row) -> row.getString(1));
	}

	@Override
	public String session(Connection connection) throws SQLException {
		String name = ask(connection, "select pg_backend_pid()") + '@' + UUID.randomUUID();
		if (!Sql.isTrue(connection, "select pg_try_advisory_lock(hashtextextended(?, 0))", name)) {
			throw new SQLException("Can't identify the session by the advisory lock " + name);
		}
		return name;
	}

	@Override
	public void forget(Connection connection, String session) throws SQLException {
		Sql.isTrue(connection, "select pg_advisory_unlock(hashtextextended(?, 0))", session);
	}

	/** Tries to acquire the lock until the end of the transaction. */
	@Override
	public boolean isAlive(Connection connection, String session) throws SQLException {
		return !Sql.isTrue(connection, "select pg_try_advisory_xact_lock(hashtextextended(?, 0))", session);
	}

}
