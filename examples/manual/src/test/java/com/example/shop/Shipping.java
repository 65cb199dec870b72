package com.example.shop;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Shipping {

	private final Backend backend;

	Shipping(Backend backend) {
		this.backend = backend;
	}

	@Durable(name = "shipping.quote")
	String quote(List<String> carriers, Steps steps) {
		return steps.first("fastest", carriers, (carrier) -> steps.attempts(3)
			.run("ask " + carrier, String.class, (key) -> this.backend.quote(carrier)));
	}

	@Durable(name = "shipping.follow")
	String follow(String order, Steps steps) {
		return steps.first("outcome", () -> "signed by " + steps.await("signature", String.class),
				() -> "returned: " + steps.await("return", String.class));
	}

	@Durable(name = "shipping.deliver")
	String deliver(String order, Steps steps) {
		try {
			return steps.within("two weeks", Duration.ofDays(14),
					() -> steps.call("follow", Shipping::follow, order, String.class));
		}
		catch (StepFailedException ex) {
			if (ex.step().equals("two weeks")) {
				return "lost";
			}
			throw ex;
		}
	}

	@Durable(name = "shipping.hold")
	void hold(String order, Steps steps) {
		steps.deadline(Duration.ofHours(1));
		steps.onCancel("release", (key) -> this.backend.release(order));
		steps.run("reserve", (key) -> this.backend.reserve(order));
		steps.await("collected", Boolean.class);
	}

	@Durable(name = "shipping.dispatch")
	void dispatch(Instant planned, Steps steps) {
		Instant moved = steps.first("due or moved", () -> steps.next("move", Instant.class), () -> {
			steps.sleepUntil("due", planned);
			return null;
		});
		if (moved != null) {
			steps.restart(moved);
		}
		steps.run("ship", (key) -> this.backend.ship(steps.id(), key));
	}

}
