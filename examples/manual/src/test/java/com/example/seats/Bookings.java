package com.example.seats;

import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.jdbc.core.simple.JdbcClient;

@Projection(name = "bookings")
class Bookings {

	private final JdbcClient jdbc;

	Bookings(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@OnEvents
	void on(Seats.Booked booked) {
		insert(booked.seat(), booked.customer());
	}

	@StartOver
	void startOver(Seats seats) {
		this.jdbc.sql("DELETE FROM booking").update();
		seats.customers().forEach(this::insert);
	}

	private void insert(String seat, String customer) {
		this.jdbc.sql("INSERT INTO booking (seat, customer) VALUES (?, ?)").params(seat, customer).update();
	}

}
