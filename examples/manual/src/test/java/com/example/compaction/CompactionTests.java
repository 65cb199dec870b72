package com.example.compaction;

import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@SpringBootTest(properties = { "omnipaxos.cluster.discovery=directory", "omnipaxos.storage.snapshot-every=10" })
class CompactionTests {

	private final Map<String, KeyValue> latest = new HashMap<>();

	@Test
	void aNewListenerGetsTheLatestValuesFromASnapshot(@Autowired ReplicatedLog<KeyValue> log) {
		log.append(new KeyValue("first", 1)).join();
		for (int value = 1; value <= 30; value++) {
			log.append(new KeyValue("counter", value)).join();
		}
		await().until(() -> log.indexes().compacted() > 0);

		try (Subscription applied = log.follow(0, this::apply)) {
			assertThat(applied.read(this.latest::values).join()).containsExactlyInAnyOrder(new KeyValue("first", 1),
					new KeyValue("counter", 30));
		}
	}

	private void apply(LogEntry<KeyValue> entry) {
		if (entry instanceof LogEntry.Decided<KeyValue> decided) {
			this.latest.put(decided.value().key(), decided.value());
		}
		else if (entry instanceof LogEntry.Snapshotted<KeyValue> snapshotted) {
			KeyValueSnapshot snapshot = snapshotted.snapshotAs(KeyValueSnapshot.class);
			snapshot.values().forEach((key, value) -> this.latest.put(key, new KeyValue(key, value)));
		}
		else if (entry instanceof LogEntry.Trimmed) {
			throw new IllegalStateException("Entries are missing: " + entry);
		}
	}

	@SpringBootApplication
	static class Application {

	}

}
