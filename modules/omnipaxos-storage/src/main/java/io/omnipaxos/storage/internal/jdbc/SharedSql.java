package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.DatabaseKind;

/** The parts of the statements on shared logs that differ between databases. */
enum SharedSql {

	POSTGRESQL("cast(extract(epoch from clock_timestamp()) * 1000 as bigint)", "pg_is_in_recovery()"),

	/** Also for MariaDB. A reader of Aurora only has the second of the two flags. */
	MYSQL("timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) div 1000",
			"(concat(@@read_only) not in ('0', 'OFF') or concat(@@innodb_read_only) not in ('0', 'OFF'))"),

	H2("cast(extract(epoch from current_timestamp) * 1000 as bigint)", "false");

	private final String now;

	private final String standby;

	SharedSql(String now, String standby) {
		this.now = now;
		this.standby = standby;
	}

	static SharedSql of(Connection connection) throws SQLException {
		return switch (DatabaseKind.of(connection)) {
			case POSTGRESQL -> POSTGRESQL;
			case MARIADB, MYSQL -> MYSQL;
			case H2 -> H2;
			default -> throw new StorageException(
					"Instances can share their logs in PostgreSQL, MySQL, MariaDB or H2, but not in "
							+ connection.getMetaData().getDatabaseProductName(),
					null);
		};
	}

	/** Returns an expression for the milliseconds of the epoch. */
	String now() {
		return this.now;
	}

	/**
	 * Returns a condition for a log and a range of its positions. If PostgreSQL saw these
	 * values, it would plan each statement on a long log again, which takes longer than
	 * running it.
	 */
	String batchRange() {
		return "log_id = %1$s and batch_position between %1$s and %1$s"
			.formatted((this == POSTGRESQL) ? "(select ?)" : "?");
	}

	/** Returns an expression for whether the server is a replica, which may be behind. */
	String standby() {
		return this.standby;
	}

}
