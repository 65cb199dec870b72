package com.example.kv;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
class PositionTests {

	@Test
	void aNewListenerContinuesAtTheStoredPosition(@Autowired ReplicatedLog<KeyValue> log) {
		Export export = new Export();
		for (int value = 1; value <= 2; value++) {
			log.append(new KeyValue("exported", value)).join();
			try (Subscription subscription = follow(log, export)) {
				subscription.read(export::position).join();
			}
		}

		assertThat(export.values).containsOnlyOnce(new KeyValue("exported", 1), new KeyValue("exported", 2));
	}

	private static Subscription follow(ReplicatedLog<KeyValue> log, Export export) {
		Subscription subscription = log.watch(export.position(), (entry, position) -> {
			if (entry instanceof LogEntry.Decided<KeyValue> decided) {
				export.save(decided.value(), position);
			}
		});
		return subscription;
	}

	private static final class Export {

		private final List<KeyValue> values = new CopyOnWriteArrayList<>();

		private volatile String position = "";

		String position() {
			return this.position;
		}

		void save(KeyValue value, String next) {
			this.values.add(value);
			this.position = next;
		}

	}

}
