package io.omnipaxos.spring.event;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;

/** Seats that are booked and released, with events. */
final class Seats {

	static final StateType<Seats> TYPE = StateType.of(Seats.class, Book.class, Return.class, Rush.class, Paid.class)
		.publishing(SeatEvent.class);

	private final Map<String, String> customers = new TreeMap<>();

	/** Number of payments for each seat. */
	private final Map<String, Integer> payments = new TreeMap<>();

	Map<String, String> customers() {
		return Map.copyOf(this.customers);
	}

	Map<String, Integer> payments() {
		return Map.copyOf(this.payments);
	}

	sealed interface SeatEvent {

	}

	record Booked(String seat, String customer) implements SeatEvent {
	}

	record Returned(String seat) implements SeatEvent {
	}

	record Book(String seat, String customer) implements Command<Seats, Long> {

		@Override
		public Long applyTo(Seats seats, Applied at) {
			seats.customers.put(this.seat, this.customer);
			at.publish(new Booked(this.seat, this.customer));
			return at.index();
		}

	}

	record Return(String seat) implements Command<Seats, Long> {

		@Override
		public Long applyTo(Seats seats, Applied at) {
			seats.customers.remove(this.seat);
			at.publish(new Returned(this.seat));
			return at.index();
		}

	}

	record Paid(String seat) implements Command<Seats, Integer> {

		@Override
		public Integer applyTo(Seats seats, Applied at) {
			return seats.payments.merge(this.seat, 1, Integer::sum);
		}

	}

	/** Publishes more events than are kept. */
	record Rush(int seats) implements Command<Seats, Long> {

		@Override
		public Long applyTo(Seats seats, Applied at) {
			IntStream.range(0, this.seats).forEach((seat) -> at.publish(new Returned("none")));
			return at.index();
		}

	}

}
