package io.omnipaxos.support.internal.shared;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SqlFaultTests {

	@ParameterizedTest
	@CsvSource({ "08006, 0, CONNECTION", "57P01, 0, CONNECTION", "57014, 0, LOCKED", "HY000, 1205, LOCKED",
			"40001, 1213, LOCKED", "40002, 0, OTHER", "HY000, 1290, READ_ONLY", "53300, 0, TOO_MANY_CONNECTIONS",
			"08004, 1040, TOO_MANY_CONNECTIONS", "53100, 0, RESOURCES", "58030, 0, RESOURCES", "54000, 0, OTHER",
			"42000, 1142, DENIED", "42000, 942, MISSING_TABLE", "42000, 1064, OTHER", "90098, 90098, CLOSED",
			", 0, OTHER" })
	void similarStatesHaveDifferentMeanings(String state, int code, SqlFault meaning) {
		assertThat(SqlFault.of(new SQLException("reason", state, code))).isEqualTo(meaning);
	}

	@Test
	void aPoolThatTimesOutIsRetriedWhateverItsLastLoginSaid() {
		assertThat(SqlFault.of(new SQLTransientConnectionException("timed out", "42501")).isTransient()).isTrue();
	}

}
