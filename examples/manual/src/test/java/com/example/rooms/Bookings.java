package com.example.rooms;

import io.omnipaxos.work.DurableWork;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Bookings {

	private final JdbcClient jdbc;

	private final DurableWork work;

	Bookings(JdbcClient jdbc, DurableWork work) {
		this.jdbc = jdbc;
		this.work = work;
	}

	@Transactional
	public void book(String id) {
		this.jdbc.sql("INSERT INTO booking VALUES (?)").param(id).update();
		this.work.start(id, Billing::bill, id).join();
	}

}
