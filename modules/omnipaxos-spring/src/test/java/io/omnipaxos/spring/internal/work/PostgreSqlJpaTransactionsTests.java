package io.omnipaxos.spring.internal.work;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.spring.Servers;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/** The same as most applications have it: with Hibernate, HikariCP and PostgreSQL. */
@Tag("full")
class PostgreSqlJpaTransactionsTests extends JpaTransactionsTests {

	private final List<Connection> requests = new ArrayList<>();

	@Override
	DataSource newDatabase() {
		String schema = "jpa_" + UUID.randomUUID().toString().replace("-", "");
		new JdbcTemplate(new DriverManagerDataSource(Servers.postgreSql())).execute("CREATE SCHEMA " + schema);
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(Servers.postgreSql());
		pool.setSchema(schema);
		pool.setMinimumIdle(0);
		return pool;
	}

	@AfterEach
	void closePool() {
		((HikariDataSource) this.dataSource).close();
	}

	@Test
	void aRequestWithAnOpenViewLeavesItsConnectionToTheStepsThatItWaitsFor() throws SQLException {
		this.transactions.executeWithoutResult((status) -> get(this.work.start("first", Orders::fulfil, "book")));
		takeAllButOneConnection();
		EntityManagerFactory factory = ((JpaTransactionManager) this.manager).getEntityManagerFactory();
		try (EntityManager view = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
			this.transactions.executeWithoutResult((status) -> get(this.work.start("booked", Orders::book, "Ann")));

			assertThat(get(this.work.result("booked", String.class))).startsWith("Ann");
			assertThat(view.find(Seat.class, "taken")).isNotNull();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

	@Test
	void aStartReachesTheClusterWhileItsTransactionHasTheLastConnection() throws SQLException {
		this.transactions.executeWithoutResult((status) -> get(this.work.start("first", Orders::fulfil, "book")));
		takeAllButOneConnection();
		CompletableFuture<Boolean> known = new CompletableFuture<>();

		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("last", Orders::fulfil, "book"));
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCompletion(int outcome) {
					known.complete(get(PostgreSqlJpaTransactionsTests.this.work.status("last")).isPresent());
				}
			});
		});

		assertThat(known).isCompletedWithValue(true);
	}

	/** Closing the pool closes them. */
	private void takeAllButOneConnection() throws SQLException {
		while (this.requests.size() < ((HikariDataSource) this.dataSource).getMaximumPoolSize() - 1) {
			this.requests.add(this.dataSource.getConnection());
		}
	}

}
