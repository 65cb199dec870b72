package com.example.receipts;

import io.omnipaxos.work.Durable;

import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Billing {

	private final Invoices invoices;

	Billing(Invoices invoices) {
		this.invoices = invoices;
	}

	@Durable(name = "invoices.write", timeout = "1m", attempts = 10, failOn = IllegalArgumentException.class)
	@EventListener
	@Transactional
	public void bill(OrderPlaced order) {
		this.invoices.save(new Invoice(order.id()));
	}

	record Invoice(String order) {
	}

	@Repository
	static class Invoices {

		private final JdbcClient jdbc;

		Invoices(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		void save(Invoice invoice) {
			this.jdbc.sql("INSERT INTO invoice VALUES (?)").param(invoice.order()).update();
		}

	}

}
