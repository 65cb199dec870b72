package io.omnipaxos.benchmarks.database;

import java.util.List;
import java.util.Objects;

import io.omnipaxos.test.internal.DatabaseServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A PostgreSQL server that counts its statements, and runs until this process ends. */
record CountingDatabase(String url, JdbcTemplate jdbc) {

	static CountingDatabase start() {
		String url = DatabaseServer
			.untilExit((directory, port) -> DatabaseServer.postgreSql(directory, port,
					List.of("--shared_preload_libraries=pg_stat_statements")))
			.url();
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
		jdbc.execute("create extension pg_stat_statements");
		return new CountingDatabase(url, jdbc);
	}

	/** Counts what all instances send, also in the background, but no BEGIN or COMMIT. */
	long statements() {
		return Objects.requireNonNull(this.jdbc.queryForObject("select coalesce(sum(calls), 0) from pg_stat_statements"
				+ " where query !~* '^ *(begin|commit)|pg_stat_statements|application_name'", Long.class));
	}

}
