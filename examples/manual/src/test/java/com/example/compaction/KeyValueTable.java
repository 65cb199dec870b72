package com.example.compaction;

import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.jdbc.core.simple.JdbcClient;

@Projection(name = "key-values")
class KeyValueTable {

	private final JdbcClient jdbc;

	KeyValueTable(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@OnEvents
	void on(KeyValue entry) {
		this.jdbc.sql("MERGE INTO key_value VALUES (?, ?)").params(entry.key(), entry.value()).update();
	}

	@StartOver
	void startOver(KeyValueSnapshot snapshot) {
		this.jdbc.sql("DELETE FROM key_value").update();
		snapshot.values().forEach((key, value) -> on(new KeyValue(key, value)));
	}

}
