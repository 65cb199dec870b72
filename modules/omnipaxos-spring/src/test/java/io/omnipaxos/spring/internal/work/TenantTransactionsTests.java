package io.omnipaxos.spring.internal.work;

import java.util.Map;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The same behind a data source that has another database for a tenant. */
@Tag("full")
class TenantTransactionsTests extends SpringTransactionsTests {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	@Override
	DataSource newDatabase() {
		AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return tenant.get();
			}

		};
		routing.setDefaultTargetDataSource(super.newDatabase());
		routing.setTargetDataSources(Map.of("acme", super.newDatabase()));
		routing.initialize();
		return routing;
	}

	/** Plain steps may use the pools of tenants, so they take no turns. */
	@Test
	@Override
	void stepsLeaveAFifthOfThePool() {
		runSixTransactionalAndSixPlainSteps(12);
	}

	@Test
	void theStartOfATenantRunsAndLeavesNoRow() {
		tenant.set("acme");
		try {
			WorkTables.of(this.manager, "default", false).require();
			this.transactions.executeWithoutResult((status) -> get(this.work.start("acme", Orders::fulfil, "book")));

			assertThat(get(this.work.result("acme", String.class))).isEqualTo("book");
			assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start")).isEmpty();
		}
		finally {
			tenant.remove();
		}
	}

}
