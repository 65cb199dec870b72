package com.example.totals;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.node.Snapshotter;

record KeyValueSnapshot(Map<String, Long> values) {

	static class Latest implements Snapshotter<KeyValue, KeyValueSnapshot> {

		@Override
		public KeyValueSnapshot create(List<KeyValue> entries) {
			return new KeyValueSnapshot(entries.stream()
				.collect(Collectors.toMap(KeyValue::key, KeyValue::value, (earlier, later) -> later)));
		}

		@Override
		public KeyValueSnapshot merge(KeyValueSnapshot base, KeyValueSnapshot delta) {
			base.values().putAll(delta.values());
			return base;
		}

	}

}
