package com.example.ballots;

import io.micrometer.core.instrument.MeterRegistry;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosHealthIndicator;
import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(web = true,
		properties = { "spring.sql.init.schema-locations=classpath:ballots.sql", "server.address=127.0.0.1",
				"management.endpoints.web.exposure.include=omnipaxos", "omnipaxos.projections.compare-interval=1s" })
class EqualTablesTests {

	@Test
	void theTablesOnlyDependOnTheLog(TestCluster cluster) {
		cluster.log(1, Ballot.class).append(new Ballot("Ada", "yes")).join();

		cluster.assertTablesRebuild();
	}

	@Test
	void theAssertionFindsARowThatIsNotFromTheLog(TestCluster cluster) {
		cluster.log(1, Ballot.class).append(new Ballot("Ada", "yes")).join();
		cluster.running().forEach((pid) -> forge(cluster, pid));

		assertThatExceptionOfType(AssertionError.class).isThrownBy(cluster::assertTablesRebuild)
			.withMessageContaining("[ballot of ballots] differ after node 1 has built them again");

		operate(cluster, 2, "rebuild");
		operate(cluster, 3, "rebuild");
	}

	@Test
	void aNodeWithAnotherRowIsDownUntilItsRebuild(TestCluster cluster) {
		cluster.log(1, Ballot.class).append(new Ballot("Grace", "no")).join();
		awaitEqual(cluster);
		forge(cluster, 3);

		await().untilAsserted(() -> assertThat(health(cluster, 3).toString())
			.contains("DOWN", "tables-diverged", "table ballot", "node 3")
			.doesNotContain("Mallory"));
		assertThat(health(cluster, 1).getStatus()).isEqualTo(Status.UP);
		assertThat(cluster.running())
			.map((pid) -> cluster.bean(pid, MeterRegistry.class)
				.get("omnipaxos.tables.differ")
				.tag("table", "ballot")
				.gauge()
				.value())
			.containsExactly(0.0, 0.0, 1.0);

		assertThat(operate(cluster, 3, "rebuild").done()).contains("has built");
		assertThat(health(cluster, 3).getStatus()).isEqualTo(Status.UP);
		awaitEqual(cluster);
	}

	private static void awaitEqual(TestCluster cluster) {
		await().untilAsserted(() -> assertThat(operate(cluster, 1, "compare").done())
			.isEqualTo("The tables are equal on nodes 1, 2, 3"));
	}

	private static void forge(TestCluster cluster, long pid) {
		cluster.bean(pid, JdbcClient.class).sql("INSERT INTO ballot VALUES ('Mallory', 'yes')").update();
	}

	private static Health health(TestCluster cluster, long pid) {
		return cluster.bean(pid, OmniPaxosHealthIndicator.class).health();
	}

	private static OperationAnswer operate(TestCluster cluster, long pid, String operation) {
		return cluster.bean(pid, OmniPaxosEndpoint.class)
			.operate(SecurityContext.NONE, "ballot", operation, null, null)
			.getBody();
	}

	@SpringBootApplication
	static class Application {

	}

}
