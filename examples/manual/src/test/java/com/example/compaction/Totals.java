package com.example.compaction;

import io.omnipaxos.spring.event.Projections;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Totals {

	private final Projections projections;

	private final JdbcClient jdbc;

	Totals(Projections projections, JdbcClient jdbc) {
		this.projections = projections;
		this.jdbc = jdbc;
	}

	@GetMapping("/total")
	Total total() {
		this.projections.catchUp("key-values");
		return this.jdbc.sql("SELECT COUNT(*) AS keys, COALESCE(SUM(amount), 0) AS sum FROM key_value")
			.query(Total.class)
			.single();
	}

	record Total(long keys, long sum) {
	}

}
