package com.example.seats;

import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.Effect;

import org.springframework.stereotype.Component;

@Component
class Payments {

	private final Bank bank;

	Payments(Bank bank) {
		this.bank = bank;
	}

	@Effect(name = "payment")
	Seats.Paid charge(Event<Seats.Booked> event) {
		String receipt = this.bank.charge(event.value().customer(), event.key());
		return new Seats.Paid(event.value().seat(), receipt);
	}

}
