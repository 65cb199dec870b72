package com.example.orders;

import java.time.Duration;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Payments {

	private final Bank bank;

	Payments(Bank bank) {
		this.bank = bank;
	}

	@Durable(name = "payments.collect")
	String collect(Order order, Steps steps) {
		try {
			return steps.attempts(5)
				.pauses(Duration.ofMillis(200), Duration.ofSeconds(10))
				.timeout(Duration.ofSeconds(30))
				.failOn(CardDeclined.class)
				.run("pay", String.class, (key) -> this.bank.charge(order.cents(), key));
		}
		catch (StepFailedException ex) {
			if (ex.isCausedBy(CardDeclined.class)) {
				return "declined";
			}
			throw ex;
		}
	}

}
