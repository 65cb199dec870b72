package io.omnipaxos.http.internal.founding;

import java.util.Comparator;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Names an attempt of an instance to found a cluster. It takes part in the founding of
 * one cluster with each.
 *
 * @param pid random number that the instance has drawn, and that its node will have
 * @param attempt number of the attempt, which also tells processes with one disk apart
 * @param voters how many instances vote in the cluster, as its settings say
 */
record Ticket(long pid, int attempt, int voters) implements Comparable<Ticket> {

	private static final Comparator<Ticket> ORDER = Comparator.comparingLong(Ticket::pid)
		.thenComparingInt(Ticket::attempt);

	@JsonCreator
	static Ticket of(String text) {
		String[] parts = text.split("\\.");
		return new Ticket(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
	}

	Ticket next() {
		return new Ticket(this.pid, this.attempt + 1, this.voters);
	}

	@Override
	public int compareTo(Ticket other) {
		return ORDER.compare(this, other);
	}

	/** Short, as a greeting names many. */
	@Override
	@JsonValue
	public String toString() {
		return this.pid + "." + this.attempt + "." + this.voters;
	}

}
