package com.example.orders;

import java.util.List;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Quotes {

	private final Warehouse warehouse;

	Quotes(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	@Durable(name = "quotes.cheapest")
	long cheapest(List<String> carriers, Steps steps) {
		List<Long> prices = steps.atOnce(10)
			.all(carriers, (carrier) -> steps.call("quote " + carrier, Quotes::ask, carrier, Long.class));
		return prices.stream().min(Long::compare).orElseThrow();
	}

	@Durable(name = "quotes.ask", atOnce = 5, perSecond = 20)
	long ask(String carrier, Steps steps) {
		return steps.run("ask", Long.class, (key) -> this.warehouse.quote(carrier));
	}

}
