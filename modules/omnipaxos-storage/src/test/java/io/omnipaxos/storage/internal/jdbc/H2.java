package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.util.UUID;

import org.h2.jdbcx.JdbcDataSource;

/** H2 databases for tests. */
final class H2 {

	private H2() {
	}

	/** Returns the database {@code node} in a directory, with the tables of a node. */
	static JdbcDataSource inFile(Path directory, String settings) {
		JdbcDataSource database = at(
				"jdbc:h2:file:%s;MAX_COMPACT_TIME=0%s".formatted(directory.resolve("node"), settings));
		Schemas.create(database, "h2");
		return database;
	}

	/** The password also suits an encrypted file. */
	static JdbcDataSource at(String url) {
		JdbcDataSource database = new JdbcDataSource();
		database.setUrl(url);
		database.setPassword("file user");
		return database;
	}

	/** Returns a new database in memory, which exists as long as the process. */
	static JdbcDataSource newDatabase() {
		JdbcDataSource database = new JdbcDataSource();
		database.setUrl("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		database.setUser("sa");
		return database;
	}

	/** Same as above, for writers that wait for each other longer than two seconds. */
	static JdbcDataSource newPatientDatabase() {
		JdbcDataSource database = newDatabase();
		database.setUrl(database.getUrl() + ";LOCK_TIMEOUT=120000");
		return database;
	}

}
