package com.example.rooms;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Billing {

	private final JdbcClient jdbc;

	Billing(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Durable
	void bill(String booking, Steps steps) {
		steps.inTransaction()
			.run("invoice", (key) -> this.jdbc.sql("INSERT INTO invoice VALUES (?)").param(booking).update());
	}

}
