package com.example.totals;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(properties = "spring.flyway.locations=classpath:db/totals")
class TotalsTests {

	@Test
	void theTableOnlyDependsOnTheLog(TestCluster cluster) {
		cluster.bean(1, Store.class).put("answer", 44).join();

		cluster.assertTablesRebuild();
	}

	@Test
	void aSnapshotGivesTheSameRows(TestCluster cluster) {
		cluster.bean(1, Store.class).put("answer", 45).join();
		assertThat(cluster.running()).map((pid) -> cluster.bean(pid, Totals.class).total())
			.containsOnly(new KeyValueRows.Total(1, 45));

		cluster.log(1, KeyValue.class).snapshot(false).join();
		await().until(() -> cluster.log(1, KeyValue.class).indexes().compacted() > 0);

		cluster.assertTablesRebuild();
	}

	@Test
	void aKeyThatIsTooLongIsRefused(TestCluster cluster) {
		assertThatExceptionOfType(ResponseStatusException.class)
			.isThrownBy(() -> cluster.bean(1, Store.class).put("k".repeat(101), 1).join());
	}

	@SpringBootApplication
	static class Application {

	}

}
