package io.omnipaxos.spring.internal.work;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.omnipaxos.spring.Servers;
import io.omnipaxos.spring.internal.work.StartTable.StartRow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The same in PostgreSQL, with a schema for each test. */
@Tag("long")
class PostgreSqlTransactionsTests extends SpringTransactionsTests {

	private static String url;

	@BeforeAll
	static void startServer() {
		url = Servers.postgreSql();
	}

	@Override
	DataSource newDatabase() {
		String schema = "work_" + UUID.randomUUID().toString().replace("-", "");
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE SCHEMA " + schema);
		return new DriverManagerDataSource(url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema);
	}

	/** After an error, PostgreSQL takes a commit for a rollback, and reports nothing. */
	@Test
	void aTransactionThatOnlySeemsToCommitStartsNothing() {
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("aborted", Orders::fulfil, "book"));
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> this.jdbc.execute("SELECT 1 / 0"));
		});
		assertThat(get(this.work.status("aborted"))).isEmpty();
	}

	@Test
	void theErrorOfAStartQuotesNoArgument() {
		WorkTables.of(this.manager, "default", false).require();

		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> this.transactions.execute((status) -> {
			this.jdbc.execute("SET TRANSACTION READ ONLY");
			return this.work.enqueueAll("orders.fulfil", List.of("token-4711", "token-4712"));
		})).havingCause().withMessageContaining("read-only").withMessageNotContaining("token");
	}

	@Test
	void aStartIsLeftToTheRelayUnlessItIsInTheSchemaOfATenant() {
		WorkTables tables = WorkTables.of(this.manager, "other", false);
		tables.require();
		tables.starts().oldest(StartRow.BEFORE_ALL, 0, true, 1);
		String usual = this.jdbc.queryForObject("SELECT current_schema()", String.class);
		String tenant = usual + "_acme";
		this.jdbc.execute("CREATE SCHEMA " + tenant);
		this.jdbc.execute("CREATE TABLE %s.omnipaxos_work_start (LIKE omnipaxos_work_start)".formatted(tenant));
		List<Committed> found = new ArrayList<>();
		for (String schema : List.of(usual, tenant)) {
			this.transactions.executeWithoutResult((status) -> {
				this.jdbc.execute("SET search_path = " + schema);
				found.addAll(tables.starts().find(tables.starts().add(List.of("{}"))).values());
			});
		}

		assertThat(found).containsExactly(Committed.FOR_RELAY, Committed.ELSEWHERE);
	}

}
