package com.example.kv;

import java.nio.file.Path;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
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

	@Test
	void aRetentionDeletesNoKey() {
		try (ConfigurableApplicationContext node = start("omnipaxos.retain.key-value=1")) {
			node.getBean(Store.class).put("a", 1).join();
			node.getBean(Store.class).put("b", 2).join();
			node.getBean(Store.class).put("c", 3).join();
			ReplicatedLog<?> log = node.getBean(ReplicatedLog.class);
			log.snapshot(false).join();
			assertThat(log.indexes().compacted()).isZero();
		}
	}

	@Test
	void theStoreFailsAtASnapshotInsteadOfDenyingItsKeys() {
		try (ConfigurableApplicationContext node = start()) {
			Store store = node.getBean(Store.class);
			assertThatIllegalStateException()
				.isThrownBy(
						() -> ReflectionTestUtils.invokeMethod(store, "apply", new LogEntry.Snapshotted<>(0, 1, "a=1")))
				.withMessageContaining("Entries are missing");
		}
	}

	private ConfigurableApplicationContext start(String... properties) {
		return new SpringApplicationBuilder(KvApplication.class).properties(properties)
			.run("--spring.config.name=readme", "--server.port=0", "--omnipaxos.server.pid=1",
					"--omnipaxos.cluster.nodes=1",
					"--spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"));
	}

}
