package io.omnipaxos.support.internal.shared;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Takes the definitions of tables from the scripts {@code schema-shared-*.sql}, which
 * users also run as migrations. The build copies them from {@code omnipaxos-storage}.
 */
final class TableDefinitions {

	private TableDefinitions() {
	}

	/**
	 * Returns the statements that create a table and its indexes. A database without a
	 * script can only have the tables that belong next to the application's own.
	 */
	static String of(String table, DatabaseKind kind) {
		return switch (kind) {
			case POSTGRESQL, MYSQL, MARIADB, H2 -> fromScript(table, kind, "CREATE TABLE IF NOT EXISTS");
			// Its type "timestamp" is the version of a row.
			case SQL_SERVER -> standard(table).replace(" clob", " varchar(max)").replace(" timestamp", " datetime");
			case ORACLE -> standard(table).replace(" bigint", " number(19)");
			case OTHER -> standard(table);
		};
	}

	/** The script for H2 has the types of standard SQL. */
	private static String standard(String table) {
		return fromScript(table, DatabaseKind.H2, "CREATE TABLE");
	}

	private static String fromScript(String table, DatabaseKind kind, String command) {
		String script = "schema-shared-%s.sql".formatted(kind.name().toLowerCase(Locale.ROOT));
		List<String> statements = Stream.of(read(script).replaceAll("(?m)^--.*", "").split(";", -1))
			.filter((statement) -> statement.contains(" " + table + " ("))
			.map((statement) -> statement.strip().replace("create table if not exists", command))
			.toList();
		if (statements.isEmpty()) {
			throw new IllegalArgumentException("%s has no table %s".formatted(script, table));
		}
		return String.join(";\n", statements);
	}

	private static String read(String script) {
		try (InputStream in = Objects.requireNonNull(TableDefinitions.class.getResourceAsStream(script), script)) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
