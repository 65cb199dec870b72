package io.omnipaxos.sample.store;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Component;

/** Workflows that fail in a step of a child, get stuck there, or wait. */
@Component
public class Orders {

	private static final Map<String, Integer> TAX = Map.of("SE", 25, "DE", 19);

	@Durable
	public String fulfil(Order order, Steps steps) {
		steps.run("reserve", String.class, (key) -> "shelf 4");
		int cents = steps.call("payment", Orders::collect, order, Integer.class);
		return "%s cents, %s".formatted(cents, steps.await("approval", String.class));
	}

	@Durable
	public int collect(Order order, Steps steps) {
		steps.deadline(Duration.ofDays(3));
		int cents = steps.attempts(1).run("price", Integer.class, (key) -> withTax(order));
		steps.publish("cents", cents);
		steps.pauses(Duration.ofMillis(2), Duration.ofMinutes(1)).run("charge", (key) -> charge(order));
		return cents;
	}

	@Durable
	@Cron("0 0 4 1 1 *")
	public void takeStock(Instant turn, Steps steps) {
	}

	private int withTax(Order order) {
		return 1000 + 10 * TAX.get(order.country());
	}

	private void charge(Order order) throws IOException {
		if (order.country().equals("DE")) {
			throw new IOException("The bank has not answered for " + order.customer());
		}
	}

	/** Only orders from Sweden can be paid. */
	public record Order(String customer, String country) {
	}

}
