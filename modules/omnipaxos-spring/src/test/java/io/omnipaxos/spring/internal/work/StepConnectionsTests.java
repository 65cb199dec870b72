package io.omnipaxos.spring.internal.work;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
class StepConnectionsTests {

	private static final String SLOW = "SELECT pg_sleep(600)";

	private final StepConnections connections = new StepConnections();

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final CountDownLatch over = new CountDownLatch(1);

	StepConnectionsTests() {
		this.pool.setJdbcUrl(Servers.postgreSql());
	}

	@AfterEach
	void stop() {
		this.over.countDown();
		this.pool.close();
	}

	@Test
	void thePoolReplacesAConnectionThatATracerHasWrapped() throws InterruptedException {
		this.pool.setMaximumPoolSize(1);
		CountDownLatch hanging = new CountDownLatch(1);
		start(new Traced(this.pool), () -> {
			hanging.countDown();
			this.over.await();
			return "late";
		});
		hanging.await();

		assertThat(this.connections.abort("step")).isTrue();
		assertThat(this.jdbc.queryForObject("SELECT 1", Integer.class)).isOne();
	}

	@Test
	void aRunningStatementEndsOnTheServer() {
		start(this.pool, () -> this.jdbc.queryForObject(SLOW, String.class));
		await().until(this::isRunning);

		this.connections.abort("step");

		await().until(() -> !isRunning());
	}

	@Test
	void aStatementThatWaitsForALockEndsOnMySql() throws SQLException {
		this.pool.setJdbcUrl(Servers.mySql());
		String update = "UPDATE aborted.stock SET id = 2";
		Callable<Boolean> waits = () -> !this.jdbc
			.queryForList("SELECT id FROM information_schema.processlist WHERE info = ?", update)
			.isEmpty();
		GuardedTransactions transactions = Objects
			.requireNonNull(GuardedTransactions.of(new DataSourceTransactionManager(this.pool)));
		this.jdbc.execute("CREATE DATABASE aborted");
		this.jdbc.execute("CREATE TABLE aborted.stock AS SELECT 1 AS id");
		try (Connection other = this.pool.getConnection(); Statement lock = other.createStatement()) {
			other.setAutoCommit(false);
			lock.execute("DELETE FROM aborted.stock");
			new Thread(new FutureTask<>(
					() -> transactions.run((status) -> this.connections.during("step", this.pool, () -> {
						this.jdbc.execute("SET innodb_lock_wait_timeout = 3600");
						return String.valueOf(this.jdbc.update(update));
					}))))
				.start();
			await().until(waits);

			this.connections.abort("step");

			await().until(() -> !waits.call());
		}
	}

	private boolean isRunning() {
		return !this.jdbc.queryForList("SELECT pid FROM pg_stat_activity WHERE query = ?", SLOW).isEmpty();
	}

	/** The transaction fails when it has lost its connection. */
	private void start(DataSource source, Callable<String> step) {
		FutureTask<String> call = new FutureTask<>(() -> this.connections.during("step", source, step));
		TransactionTemplate transactions = new TransactionTemplate(new DataSourceTransactionManager(source));
		new Thread(new FutureTask<>(() -> transactions.executeWithoutResult((status) -> call.run()), "ended")).start();
	}

	private static final class Traced extends DelegatingDataSource {

		Traced(DataSource pool) {
			super(pool);
		}

		@Override
		public Connection getConnection() throws SQLException {
			Connection pooled = super.getConnection();
			return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
					(proxy, method, arguments) -> AopUtils.invokeJoinpointUsingReflection(pooled, method, arguments));
		}

	}

}
