package com.example.ballots;

import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.jdbc.core.simple.JdbcClient;

@Projection(name = "ballots", tables = "ballot", version = 1)
class Ballots {

	private final JdbcClient jdbc;

	Ballots(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@OnEvents
	void on(Ballot ballot) {
		this.jdbc.sql("MERGE INTO ballot VALUES (?, ?)").params(ballot.voter(), ballot.choice()).update();
	}

	@StartOver
	void empty() {
		this.jdbc.sql("DELETE FROM ballot").update();
	}

}
