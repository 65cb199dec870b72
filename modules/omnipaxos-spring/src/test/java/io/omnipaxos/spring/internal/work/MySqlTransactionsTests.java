package io.omnipaxos.spring.internal.work;

import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import javax.sql.DataSource;

import io.omnipaxos.spring.Servers;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/** The same in MySQL, with a database for each test. */
@Tag("long")
class MySqlTransactionsTests extends SpringTransactionsTests {

	private static String url;

	@BeforeAll
	static void startServer() {
		url = Servers.mySql();
	}

	@Test
	void instancesThatStartTogetherAllGetTheirTables() throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			for (int round = 0; round < 30; round++) {
				PlatformTransactionManager empty = newManager(newDatabase());
				Callable<Boolean> instance = () -> WorkTables.of(empty, "default", false).prepare();
				for (Future<Boolean> prepared : threads.invokeAll(Collections.nCopies(6, instance))) {
					assertThat(prepared.get()).isTrue();
				}
			}
		}
		finally {
			threads.shutdown();
		}
	}

	@Override
	DataSource newDatabase() {
		String name = "work_" + UUID.randomUUID().toString().replace("-", "");
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE DATABASE " + name);
		return new DriverManagerDataSource(url.replace("/?", "/%s?".formatted(name)));
	}

}
