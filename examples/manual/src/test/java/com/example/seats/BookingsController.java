package com.example.seats;

import io.omnipaxos.autoconfigure.stream.ChangeStream;
import io.omnipaxos.node.state.Replicated;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
record BookingsController(Replicated<Seats> seats) {

	@GetMapping("/bookings")
	ChangeStream<String> bookings(@RequestParam(required = false) String after) {
		return ChangeStream.of(this.seats, Seats.Booked.class).map(Seats.Booked::seat).fromNow().from(after);
	}

}
