package com.example.shop;

import java.time.Duration;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Subscriptions {

	private final Backend backend;

	Subscriptions(Backend backend) {
		this.backend = backend;
	}

	@Durable(name = "subscriptions.bill")
	int bill(Subscription subscription, Steps steps) {
		steps.run("charge", (key) -> this.backend.book(subscription.customer(), 999, key));
		if (steps.next("quit", Boolean.class, Duration.ofDays(30)).isPresent()) {
			return subscription.month();
		}
		return steps.restart(new Subscription(subscription.customer(), subscription.month() + 1));
	}

	record Subscription(String customer, int month) {
	}

}
