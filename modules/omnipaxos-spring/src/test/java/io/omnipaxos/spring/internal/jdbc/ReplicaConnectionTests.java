package io.omnipaxos.spring.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.spring.Servers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Isolated, because it makes the server of all tests a replica. */
@Tag("full")
@Isolated
class ReplicaConnectionTests {

	@Test
	void isNotReadFromAndLeavesThePool() {
		JdbcTemplate administrator = new JdbcTemplate(new DriverManagerDataSource(Servers.mySql()));
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(Servers.mySql());
			pool.setMaximumPoolSize(1);
			GuardedTransactions transactions = GuardedTransactions.of(new JdbcTransactionManager(pool));
			long before = sessionOf(transactions);

			administrator.execute("SET GLOBAL read_only = 1");
			try {
				assertThatExceptionOfType(RecoverableDataAccessException.class)
					.isThrownBy(() -> sessionOf(transactions));
			}
			finally {
				administrator.execute("SET GLOBAL read_only = 0");
			}

			assertThat(sessionOf(transactions)).isGreaterThan(before);
		}
	}

	private static long sessionOf(GuardedTransactions transactions) {
		return transactions.run((status) -> transactions.jdbc().queryForObject("SELECT connection_id()", Long.class));
	}

}
