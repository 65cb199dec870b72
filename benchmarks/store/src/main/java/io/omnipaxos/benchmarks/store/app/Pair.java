package io.omnipaxos.benchmarks.store.app;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.node.Snapshotter;

/** The entries of both logs, with the snapshotter of the manual. */
interface Pair {

	String key();

	long value();

	@ReplicatedEntry(snapshotter = KeyValues.class)
	record KeyValue(String key, long value) implements Pair {
	}

	@ReplicatedEntry(snapshotter = Rows.class)
	record Row(String key, long value) implements Pair {
	}

	record Snapshot(Map<String, Long> values) {
	}

	abstract class Latest<T extends Pair> implements Snapshotter<T, Snapshot> {

		@Override
		public Snapshot create(List<T> entries) {
			Map<String, Long> values = new HashMap<>();
			entries.forEach((entry) -> values.put(entry.key(), entry.value()));
			return new Snapshot(values);
		}

		@Override
		public Snapshot merge(Snapshot base, Snapshot delta) {
			base.values().putAll(delta.values());
			return base;
		}

	}

	class KeyValues extends Latest<KeyValue> {

	}

	class Rows extends Latest<Row> {

	}

}
