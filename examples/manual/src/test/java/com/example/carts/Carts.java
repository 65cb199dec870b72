package com.example.carts;

import io.omnipaxos.spring.OnLeader;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Carts {

	private final JdbcClient jdbc;

	Carts(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@OnLeader
	@Scheduled(cron = "0 0 3 * * *", zone = "UTC")
	void deleteExpired() {
		this.jdbc.sql("DELETE FROM cart WHERE expires < CURRENT_TIMESTAMP").update();
	}

}
