package com.example.totals;

import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

@Projection(name = "key-values", tables = "key_value", version = 1)
class KeyValueTable {

	private final KeyValueRows rows;

	KeyValueTable(KeyValueRows rows) {
		this.rows = rows;
	}

	@OnEvents
	void on(KeyValue entry) {
		KeyValueRow row = new KeyValueRow();
		row.name = entry.key();
		row.amount = entry.value();
		this.rows.save(row);
	}

	@StartOver
	void empty() {
		this.rows.deleteAllInBatch();
	}

	@StartOver
	void startOver(KeyValueSnapshot snapshot) {
		empty();
		snapshot.values().forEach((key, value) -> on(new KeyValue(key, value)));
	}

}
