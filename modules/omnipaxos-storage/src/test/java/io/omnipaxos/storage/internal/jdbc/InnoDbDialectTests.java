package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The effect of the server's settings on durability. */
@Tag("full")
class InnoDbDialectTests {

	@Test
	void aServerThatFlushesAtEveryCommitIsDurable() {
		assertThat(InnoDbDialect.weakness(1, false, 0)).isNull();
		assertThat(InnoDbDialect.weakness(1, true, 1)).isNull();
	}

	@Test
	void aServerThatFlushesLaterIsNot() {
		assertThat(InnoDbDialect.weakness(2, false, 0)).contains("innodb_flush_log_at_trx_commit = 2");
	}

	@Test
	void aServerThatMayFindItsBinaryLogShorterIsNot() {
		assertThat(InnoDbDialect.weakness(1, true, 0)).contains("sync_binlog = 0");
	}

	@ParameterizedTest
	@EnumSource
	void theServerIsAskedForItsSettings(InnoDb server) throws SQLException {
		String url = server.newDatabase();
		try (Connection connection = server.dataSource(url).getConnection()) {
			assertThat(Dialect.of(connection).platform()).isEqualTo(server.platform());
			assertThat(Dialect.of(connection).weakness()).isNull();
			server.execute("set global innodb_flush_log_at_trx_commit = 0");
			assertThat(Dialect.of(connection).weakness()).contains("innodb_flush_log_at_trx_commit = 0");
		}
		finally {
			server.execute("set global innodb_flush_log_at_trx_commit = 1");
		}
	}

}
