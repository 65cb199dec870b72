package com.example.kv;

import java.nio.file.Path;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the store with the settings of the README, except that it is the only node. */
@Tag("full")
class ReadmeTests {

	@TempDir
	private Path directory;

	@Test
	void theStoreSurvivesARestartAndRefusesToServeATrimmedLog() {
		try (ConfigurableApplicationContext node = start()) {
			node.getBean(Store.class).put("a", 1).join();
		}
		try (ConfigurableApplicationContext node = start()) {
			Store store = node.getBean(Store.class);
			assertThat(store.get("a").join().getBody()).isEqualTo(new KeyValue("a", 1));
			assertThat(store.get("b").join().getStatusCode().value()).isEqualTo(404);
			ReplicatedLog<?> log = node.getBean(ReplicatedLog.class);
			// Only what is durably decided can be trimmed.
			await().until(() -> log.trim().thenApply((done) -> log.indexes().compacted() > 0).join());
		}
		try (ConfigurableApplicationContext node = start()) {
			assertThat(node.getBean(Store.class).get("a")).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withStackTraceContaining("Entries are missing");
		}
	}

	private ConfigurableApplicationContext start() {
		return SpringApplication.run(KvApplication.class, "--spring.config.name=readme", "--server.port=0",
				"--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1",
				"--spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"));
	}

}
