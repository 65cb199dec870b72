package io.omnipaxos.spring.internal.jdbc;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

class TablesTests {

	private static final String POSITIONS = "omnipaxos_projection";

	@Test
	void creatingATableLeavesNoErrorInTheTraceFileOfH2(@TempDir Path directory) {
		try (SingleConnectionDataSource dataSource = new SingleConnectionDataSource(
				"jdbc:h2:file:" + directory.resolve("shop"), true)) {
			Tables tables = new Tables(GuardedTransactions.of(new JdbcTransactionManager(dataSource)));
			assertThat(tables.has(POSITIONS)).isFalse();

			tables.require("projections", List.of(POSITIONS));

			assertThat(tables.has(POSITIONS)).isTrue();
		}
		assertThat(directory.resolve("shop.trace.db")).doesNotExist();
	}

}
