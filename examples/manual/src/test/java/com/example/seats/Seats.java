package com.example.seats;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

@ReplicatedState(name = "seats", events = Seats.Booked.class)
public class Seats {

	private final Map<String, String> customers = new TreeMap<>();

	private final Map<String, String> receipts = new TreeMap<>();

	public Map<String, String> customers() {
		return Map.copyOf(this.customers);
	}

	public boolean isPaid(String seat) {
		return this.receipts.containsKey(seat);
	}

	public record Booked(String seat, String customer) {
	}

	public record Book(String seat, String customer) implements Command<Seats, Boolean> {

		@Override
		public Boolean applyTo(Seats seats, Applied at) {
			if (seats.customers.putIfAbsent(this.seat, this.customer) != null) {
				return false;
			}
			at.publish(new Booked(this.seat, this.customer));
			return true;
		}

	}

	public record Paid(String seat, String receipt) implements Command<Seats, Boolean> {

		@Override
		public Boolean applyTo(Seats seats, Applied at) {
			return seats.receipts.putIfAbsent(this.seat, this.receipt) == null;
		}

	}

}
