package com.example.kv;

import java.util.List;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
class RangeTests {

	@Test
	void appendsSeveralEntriesAndReadsThemAsARange(@Autowired ReplicatedLog<KeyValue> log) {
		List<Appended> appended = log.appendAll(List.of(new KeyValue("a", 1), new KeyValue("b", 2))).join();
		long from = appended.get(0).index();

		long decided = log.readBarrier().join();
		List<LogEntry<KeyValue>> range = log.read(from, decided).orElseThrow();
		List<LogEntry<KeyValue>> suffix = log.readDecidedSuffix(from).orElseThrow();

		assertThat(range).isEqualTo(suffix)
			.containsExactly(new LogEntry.Decided<>(from, new KeyValue("a", 1)),
					new LogEntry.Decided<>(from + 1, new KeyValue("b", 2)));
	}

}
