package com.example.shop;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Purchases {

	private final Backend backend;

	Purchases(Backend backend) {
		this.backend = backend;
	}

	@Durable(name = "purchases.buy")
	void buy(String order, Steps steps) {
		String code = steps.run("authorize", String.class, (key) -> this.backend.authorize(order, key));
		steps.publish("confirmation", code);
		steps.publish("stage", "packing");
		steps.await("packed", Boolean.class);
		steps.run("ship", (key) -> this.backend.ship(order, key));
		steps.publish("stage", "shipped");
	}

}
