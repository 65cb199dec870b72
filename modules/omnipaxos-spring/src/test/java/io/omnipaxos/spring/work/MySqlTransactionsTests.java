package io.omnipaxos.spring.work;

import java.util.UUID;

import javax.sql.DataSource;

import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The same in MySQL, with a database for each test. */
@Tag("full")
class MySqlTransactionsTests extends SpringTransactionsTests {

	private static String url;

	@BeforeAll
	static void startServer() {
		Assumptions.assumeTrue(DatabaseServer.hasMySql(), "MySQL is not installed on this machine");
		url = DatabaseServer.untilExit(DatabaseServer::mySql).url();
	}

	@Override
	DataSource newDatabase() {
		String name = "work_" + UUID.randomUUID().toString().replace("-", "");
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE DATABASE " + name);
		return new DriverManagerDataSource(url.replace("/?", "/%s?".formatted(name)));
	}

}
