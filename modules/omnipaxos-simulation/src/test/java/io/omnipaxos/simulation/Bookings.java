package io.omnipaxos.simulation;

import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.simulation.internal.life.Application;

/** Sells a limited number of seats. */
public final class Bookings {

	private static final int SEATS = 100;

	private final Map<Integer, String> seats = new TreeMap<>();

	private int sold;

	/** Returns simulations of clusters that sell seats. */
	static SimulatedLives<Bookings> lives() {
		return SimulatedLives.of(Bookings::state, Bookings::anyCommand).keeping(Bookings::isRight);
	}

	/** Returns the simulated application. */
	public static Application<Bookings> application() {
		return new Application<>(Bookings::state, Bookings::anyCommand, Bookings::isRight);
	}

	private static StateType<Bookings> state() {
		return StateType.of(Bookings.class, Book.class, Cancel.class);
	}

	private static Command<Bookings, ?> anyCommand(RandomGenerator chance) {
		int seat = chance.nextInt(SEATS);
		return (chance.nextInt(3) > 0) ? new Book(seat, "client " + chance.nextInt(1000)) : new Cancel(seat);
	}

	private boolean isRight() {
		return this.sold == this.seats.size() && this.sold <= SEATS;
	}

	boolean isEmpty() {
		return this.seats.isEmpty();
	}

	/** Books a seat, and returns who has it. */
	public record Book(int seat, String client) implements Command<Bookings, String> {

		@Override
		public String applyTo(Bookings bookings, Applied at) {
			if (bookings.seats.putIfAbsent(this.seat, this.client) == null) {
				bookings.sold++;
			}
			return bookings.seats.get(this.seat);
		}

	}

	/** Cancels a booking, and returns the number of sold seats. */
	public record Cancel(int seat) implements Command<Bookings, Integer> {

		@Override
		public Integer applyTo(Bookings bookings, Applied at) {
			if (bookings.seats.remove(this.seat) == null) {
				throw new IllegalArgumentException("Seat %s is free".formatted(this.seat));
			}
			bookings.sold--;
			return bookings.sold;
		}

	}

}
