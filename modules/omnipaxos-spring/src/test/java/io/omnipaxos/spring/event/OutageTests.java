package io.omnipaxos.spring.event;

import java.sql.SQLException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.UncategorizedSQLException;

import static org.assertj.core.api.Assertions.assertThat;

/** Drivers and Spring provide less information than the codes of databases. */
class OutageTests {

	@ParameterizedTest
	@CsvSource({ "55P03, 0", "HY000, 1205", "40001, 1213", "40P01, 0", "HYT00, 50200", "53300, 0", "25006, 0" })
	void whatPassesIsNoFaultOfAnEvent(String state, int code) {
		assertThat(Outage
			.isReasonOf(new UncategorizedSQLException("write", null, new SQLException("reason", state, code))))
			.isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "54000, 0", "23505, 0", "22021, 0", "40002, 0", "42P01, 0" })
	void whatADatabaseNeverTakesIsOne(String state, int code) {
		assertThat(Outage
			.isReasonOf(new DataAccessResourceFailureException("write", new SQLException("reason", state, code))))
			.isFalse();
	}

}
