package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * MySQL and MariaDB return from a commit when it is on the disk, if the server is
 * configured for that; a session can't request it. A session is identified by a lock that
 * it holds, which the server releases when the session ends.
 */
final class InnoDbDialect implements Dialect {

	private static final String WAIT = "set session wait_timeout = ";

	private static final String SETTINGS = "select @@innodb_flush_log_at_trx_commit, @@log_bin, @@sync_binlog";

	/** Maximum value on all platforms including Windows: 24 days. */
	private static final int LONGEST_WAIT_SECONDS = 2_147_483;

	private static final Pattern FETCH_FIRST = Pattern.compile("fetch first (\\S+) rows? only");

	private final String platform;

	private final @Nullable String weakness;

	private InnoDbDialect(String platform, @Nullable String weakness) {
		this.platform = platform;
		this.weakness = weakness;
	}

	/**
	 * Returns the dialect of a server.
	 * @param platform {@code mysql} or {@code mariadb}
	 */
	static InnoDbDialect of(Connection connection, String platform) throws SQLException {
		return Sql.row(connection, SETTINGS,
				(row) -> new InnoDbDialect(platform, weakness(row.getInt(1), row.getBoolean(2), row.getInt(3))));
	}

	/**
	 * Describes what a power failure may revert, or returns {@code null}. A server with a
	 * binary log rolls back transactions that are missing there.
	 */
	static @Nullable String weakness(int flushAtCommit, boolean binaryLog, int syncBinaryLog) {
		if (flushAtCommit != 1) {
			return "the database server runs with innodb_flush_log_at_trx_commit = " + flushAtCommit;
		}
		return (binaryLog && syncBinaryLog != 1)
				? "the database server has a binary log, and runs with sync_binlog = " + syncBinaryLog : null;
	}

	@Override
	public String platform() {
		return this.platform;
	}

	@Override
	public String translate(String sql) {
		return FETCH_FIRST.matcher(sql).replaceAll("limit $1");
	}

	@Override
	public @Nullable String weakness() {
		return this.weakness;
	}

	/**
	 * Prevents the server from ending a session that has not written anything for hours.
	 */
	@Override
	public List<String> makeLasting(Connection connection) throws SQLException {
		String before = WAIT + Sql.row(connection, "select @@session.wait_timeout", (row) -> row.getInt(1));
		Sql.change(connection, WAIT + LONGEST_WAIT_SECONDS);
		return List.of(before);
	}

	@Override
	public String session(Connection connection) throws SQLException {
		String name = UUID.randomUUID().toString();
		if (!Sql.isTrue(connection, "select get_lock(?, 0)", name)) {
			throw new SQLException("Can't identify the session by the lock " + name);
		}
		return name;
	}

	@Override
	public void forget(Connection connection, String session) throws SQLException {
		Sql.isTrue(connection, "select release_lock(?)", session);
	}

	@Override
	public boolean isAlive(Connection connection, String session) throws SQLException {
		return Sql.isTrue(connection, "select is_used_lock(?) is not null", session);
	}

}
