package io.omnipaxos.storage.jdbc;

import java.util.UUID;

import org.h2.jdbcx.JdbcDataSource;

/** H2 databases in memory. */
final class H2 {

	private H2() {
	}

	/** Returns a new database, which exists as long as the process. */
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
