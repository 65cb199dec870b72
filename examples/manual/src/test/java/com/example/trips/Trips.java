package com.example.trips;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Trips {

	private final Agency agency;

	Trips(Agency agency) {
		this.agency = agency;
	}

	@Durable(name = "trips.book", undoOn = StepFailedException.class)
	void book(String city, Steps steps) {
		String trip = steps.id();
		Steps booking = steps.attempts(5).failOn(SoldOut.class);

		steps.onCancel("cancel hotel", (key) -> this.agency.cancelHotel(trip));
		booking.run("book hotel", (key) -> this.agency.bookHotel(trip, city));

		steps.onCancel("cancel flight", (key) -> this.agency.cancelFlight(trip));
		booking.run("book flight", (key) -> this.agency.bookFlight(trip, city));
	}

}
