package com.example.receipts;

import io.omnipaxos.work.Durable;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;

@Service
class Receipts {

	private final Mail mail;

	Receipts(Mail mail) {
		this.mail = mail;
	}

	@Durable(name = "receipts.send", timeout = "1m", attempts = 20)
	@EventListener
	void send(OrderPlaced order) {
		this.mail.sendReceipt(order.id());
	}

}
