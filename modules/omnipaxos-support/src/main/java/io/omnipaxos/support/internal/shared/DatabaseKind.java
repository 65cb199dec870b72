package io.omnipaxos.support.internal.shared;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Locale;

/** The kinds of databases that need different statements. */
public enum DatabaseKind {

	POSTGRESQL, MYSQL, MARIADB, H2, SQL_SERVER, ORACLE, OTHER;

	/** Returns the kind of a connection. Drivers know it without asking the server. */
	public static DatabaseKind of(Connection connection) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		return switch (String.valueOf(database.getDatabaseProductName()).toLowerCase(Locale.ROOT)) {
			case "postgresql" -> POSTGRESQL;
			// MySQL's driver takes MariaDB for MySQL, whose collations it lacks.
			case "mysql", "mariadb" -> database.getDatabaseProductVersion().contains("MariaDB") ? MARIADB : MYSQL;
			case "h2" -> H2;
			case "microsoft sql server" -> SQL_SERVER;
			case "oracle" -> ORACLE;
			default -> OTHER;
		};
	}

	public boolean isMySqlOrMariaDb() {
		return this == MYSQL || this == MARIADB;
	}

}
