package com.example.shop;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Books {

	private final Backend backend;

	Books(Backend backend) {
		this.backend = backend;
	}

	@Durable(name = "books.close")
	@Cron(value = "0 0 4 * * *", zone = "Europe/Stockholm", catchUp = "30d")
	void close(Instant turn, Steps steps) {
		LocalDate yesterday = LocalDate.ofInstant(turn, ZoneId.of("Europe/Stockholm")).minusDays(1);
		steps.run("close", (key) -> this.backend.closeBooks(yesterday));
	}

}
