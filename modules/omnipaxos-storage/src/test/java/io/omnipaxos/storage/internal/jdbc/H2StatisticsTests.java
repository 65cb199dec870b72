package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;

class H2StatisticsTests {

	/** The selectivity of a column that H2 has never analysed. */
	private static final int UNKNOWN = 50;

	private static final int ROWS = 30;

	@ParameterizedTest
	@ValueSource(ints = { 0, 600 })
	void appendsAreNeverAnalysedAndTheConnectionReturnsAsItWas(int timeoutSeconds) throws SQLException {
		JdbcDataSource database = H2.newDatabase();
		database.setUrl(database.getUrl() + ";ANALYZE_AUTO=10;QUERY_TIMEOUT=" + timeoutSeconds * 1000);
		Schemas.create(database, "h2");
		try (CarelessPool pool = new CarelessPool(database)) {
			try (Storage log = new JdbcStorages(pool.dataSource(), "shop", new NodeId(1)).open("orders")) {
				for (int index = 0; index < ROWS; index++) {
					log.write(List.of(new Append(index, List.of(command(index, bytes(10, index))))));
				}
			}

			assertThat(pool.idle()).isNotEmpty().allSatisfy((connection) -> {
				assertThat(selectivity(connection, "FIRST_INDEX")).isEqualTo(UNKNOWN);
				assertThat(timeoutMillis(connection)).isEqualTo(timeoutSeconds * 1000);
			});
			assertThat(selectivityOfANewTable(pool.idle().element())).isEqualTo((timeoutSeconds == 0) ? 100 : UNKNOWN);
		}
	}

	private static int selectivityOfANewTable(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table item (item_id int)");
			statement.execute("insert into item select x from system_range(1, %s)".formatted(ROWS));
		}
		return selectivity(connection, "ITEM_ID");
	}

	private static int selectivity(Connection connection, String column) throws SQLException {
		return Sql.row(connection, "select selectivity from information_schema.columns where column_name = ?",
				(row) -> row.getInt(1), column);
	}

	private static int timeoutMillis(Connection connection) throws SQLException {
		return Sql.row(connection,
				"select setting_value from information_schema.settings where setting_name = 'QUERY_TIMEOUT'",
				(row) -> row.getInt(1));
	}

}
