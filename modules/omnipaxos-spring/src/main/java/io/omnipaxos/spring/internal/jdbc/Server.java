package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;

/** The kinds of database servers that need different statements. */
public enum Server {

	POSTGRESQL("TEXT", "BIGINT", "TIMESTAMP"),

	/** Also MariaDB. */
	MYSQL("LONGTEXT", "BIGINT", "TIMESTAMP"),

	H2("CLOB", "BIGINT", "TIMESTAMP"),

	/** Its type TIMESTAMP is the version of a row. */
	SQL_SERVER("VARCHAR(MAX)", "BIGINT", "DATETIME"),

	ORACLE("CLOB", "NUMBER(19)", "TIMESTAMP"),

	OTHER("CLOB", "BIGINT", "TIMESTAMP");

	private final String text;

	private final String bigint;

	private final String timestamp;

	Server(String text, String bigint, String timestamp) {
		this.text = text;
		this.bigint = bigint;
		this.timestamp = timestamp;
	}

	/** Returns the server of a connection. Drivers know it without asking the server. */
	static Server of(Connection connection) throws SQLException {
		return switch (String.valueOf(connection.getMetaData().getDatabaseProductName()).toLowerCase(Locale.ROOT)) {
			case "postgresql" -> POSTGRESQL;
			case "mysql", "mariadb" -> MYSQL;
			case "h2" -> H2;
			case "microsoft sql server" -> SQL_SERVER;
			case "oracle" -> ORACLE;
			default -> OTHER;
		};
	}

	/** Returns the statement that creates a table on this server. */
	String create(Table table) {
		String columns = table.columns()
			.replace(" CLOB", " " + this.text)
			.replace(" BIGINT", " " + this.bigint)
			.replace(" TIMESTAMP", " " + this.timestamp);
		return "CREATE TABLE %s%s (\n%s)%s".formatted(ifNotExists(), table.name(), columns.indent(4),
				(this == MYSQL) ? " ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin" : "");
	}

	/** Returns the statement that adds a column of at most 500 characters. */
	String addColumn(Table table, String column) {
		return "ALTER TABLE %s ADD %s%s VARCHAR(500)".formatted(table.name(), ifNotExists(), column);
	}

	private String ifNotExists() {
		return (this == POSTGRESQL) ? "IF NOT EXISTS " : "";
	}

}
