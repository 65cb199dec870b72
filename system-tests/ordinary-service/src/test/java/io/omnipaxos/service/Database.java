package io.omnipaxos.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.omnipaxos.test.internal.DatabaseRelay;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.test.FreePorts;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A database as a team with an administrator has it. Flyway owns the schema, and the
 * application's user may only read and write. Instances reach it through a relay.
 */
final class Database implements AutoCloseable {

	private final Kind kind;

	private final DatabaseServer server;

	private final String url;

	private final DatabaseRelay relay;

	private final Path migrations;

	Database(Kind kind, Path directory) throws IOException {
		boolean mySql = kind == Kind.MYSQL;
		assumeTrue(mySql ? DatabaseServer.hasMySql() : DatabaseServer.hasPostgreSql(),
				kind + " is not installed on this machine");
		this.kind = kind;
		this.server = mySql ? DatabaseServer.mySql(directory.resolve("data"), FreePorts.take())
				: DatabaseServer.postgreSql(directory.resolve("data"), FreePorts.take());
		kind.setUp.forEach(new JdbcTemplate(new DriverManagerDataSource(this.server.url()))::execute);
		this.url = this.server.url().replace("/?", "/shop?");
		this.relay = new DatabaseRelay(this.url.replaceFirst("user=\\w+", "user=shop"));
		this.migrations = Files.createDirectory(directory.resolve("migrations"));
		Files.write(this.migrations.resolve("V2__omnipaxos.sql"),
				new ClassPathResource("io/omnipaxos/storage/jdbc/schema-shared-%s.sql".formatted(kind.platform))
					.getContentAsByteArray());
	}

	/** Returns all settings that an instance has for it. */
	List<String> settings() {
		return List.of("--spring.datasource.url=" + this.relay.url(), "--spring.flyway.url=" + this.url,
				"--spring.flyway.locations=classpath:db/migration,filesystem:" + this.migrations);
	}

	DatabaseRelay network() {
		return this.relay;
	}

	/** Blocks all statements on the logs, as a VACUUM FULL behind a dump does. */
	void stall(Duration time) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute(this.kind.lock);
			Shop.pause(time);
		}
	}

	List<String> texts(String query) {
		return new JdbcTemplate(new DriverManagerDataSource(this.url)).queryForList(query, String.class);
	}

	@Override
	public void close() throws IOException {
		try (this.server) {
			this.relay.close();
		}
	}

	enum Kind {

		POSTGRESQL("postgresql", "lock table omnipaxos_shared_batch", "create user shop",
				"alter default privileges grant select, insert, update, delete on tables to shop"),

		MYSQL("mysql", "lock tables omnipaxos_shared_batch write", "create database shop", "create user shop",
				"grant select, insert, update, delete on shop.* to shop");

		private final String platform;

		private final String lock;

		@SuppressWarnings("ImmutableEnumChecker")
		private final List<String> setUp;

		Kind(String platform, String lock, String... setUp) {
			this.platform = platform;
			this.lock = lock;
			this.setUp = List.of(setUp);
		}

	}

}
