package com.example.orders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Parcels {

	private final Warehouse warehouse;

	Parcels(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	@Durable(name = "parcels.decide")
	boolean decide(Order order, Steps steps) {
		return steps.await("approval", Boolean.class, Duration.ofDays(3)).orElse(false);
	}

	@Durable(name = "parcels.track")
	List<String> track(Order order, Steps steps) {
		List<String> places = new ArrayList<>();
		int reminders = 0;
		while (!places.contains("delivered")) {
			Optional<String> scan = steps.next("scan", String.class, Duration.ofDays(1));
			if (scan.isPresent()) {
				places.add(scan.get());
			}
			else {
				steps.run("remind " + ++reminders, (key) -> this.warehouse.remind(order, key));
			}
		}
		return places;
	}

}
