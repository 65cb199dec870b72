package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.Announcements;
import io.omnipaxos.support.internal.shared.Attendance.Line;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("full")
class PoolerTests {

	/** The pooler would hand that state to the transactions of the application. */
	@Test
	void anInstanceLeavesNothingInASessionAndStillAnnounces(@TempDir Path directory) throws IOException {
		assumeTrue(DatabaseServer.hasPostgreSql() && DatabaseServer.hasPgBouncer(), "PgBouncer is not installed");
		NodeId self = new NodeId(2);
		try (PostgreSql server = new PostgreSql(directory);
				JdbcSharedStorage direct = storage(server.url());
				JdbcSharedStorage pooled = storage(server.poolerUrl())) {
			server.startPooler();
			direct.createTables();
			Announcements listener = direct.announcements(new NodeId(3));
			assertThat(listener.listen()).isTrue();

			pooled.attendance(self, Line.LOGS).attend();
			assertThat(pooled.announcements(self).listen()).isFalse();
			pooled.announcements(self).announce();

			assertThat(server.holds("select from pg_locks where locktype = 'advisory'")).isFalse();
			assertThat(listener.receive(60_000)).containsExactly(self);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("long")
	void aCallInAFullPoolerFailsUnlessTheLogsHaveTheirOwnUrl(boolean ownUrl, @TempDir Path directory) throws Exception {
		assumeTrue(DatabaseServer.hasPostgreSql() && DatabaseServer.hasPgBouncer(), "PgBouncer is not installed");
		try (PostgreSql server = new PostgreSql(directory)) {
			server.startPooler();
			try (ConfigurableApplicationContext shop = startShop(server.poolerUrl(), ownUrl ? server.url() : "")) {
				DurableWork work = shop.getBean(DurableWork.class);
				Callable<Boolean> succeeds = () -> work.start(UUID.randomUUID().toString(), Shop::order, "book")
					.handle((started, failure) -> failure == null)
					.get(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS);
				await().until(succeeds);

				assertThat(inTransactions(shop.getBean(DataSource.class), PostgreSql.POOLER_SIZE, succeeds))
					.isEqualTo(ownUrl);

				await().until(succeeds);
			}
		}
	}

	/** On the thread of a test, it would keep its logs in memory. */
	private static ConfigurableApplicationContext startShop(String url, String urlOfLogs) {
		Supplier<ConfigurableApplicationContext> start = () -> new SpringApplicationBuilder(Shop.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.name=none", "--spring.application.name=shop", "--spring.datasource.url=" + url,
					"--spring.datasource.username=postgres", "--omnipaxos.cluster.discovery=database",
					"--omnipaxos.storage.jdbc.initialize-schema=always", "--omnipaxos.storage.jdbc.url=" + urlOfLogs);
		return CompletableFuture.supplyAsync(start, (task) -> new Thread(task).start()).join();
	}

	private static boolean inTransactions(DataSource pool, int count, Callable<Boolean> call) throws Exception {
		try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute("select");
			return (count > 1) ? inTransactions(pool, count - 1, call) : call.call();
		}
	}

	private static JdbcSharedStorage storage(String url) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(url);
		dataSource.setUser("postgres");
		return new JdbcSharedStorage(dataSource, "shop");
	}

	@EnableAutoConfiguration
	static class Shop {

		@Durable
		String order(String item, Steps steps) {
			return item;
		}

	}

}
