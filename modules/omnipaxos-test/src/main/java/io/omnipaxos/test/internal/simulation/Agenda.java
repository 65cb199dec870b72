package io.omnipaxos.test.internal.simulation;

import java.util.PriorityQueue;

/**
 * Future events in the order of their times. Events at the same time keep the order in
 * which they were added.
 */
final class Agenda {

	/** More pending events mean that each message causes several others. */
	private static final int MOST_EVENTS = 200_000;

	private final PriorityQueue<Event> events = new PriorityQueue<>();

	private long now;

	private long entered;

	private long done;

	long now() {
		return this.now;
	}

	/** Returns the number of executed events. */
	long done() {
		return this.done;
	}

	void in(long delay, Runnable what) {
		if (this.events.size() >= MOST_EVENTS) {
			throw new InvariantViolation("messages do not multiply",
					"%s events are pending at once".formatted(this.events.size()), null);
		}
		this.events.add(new Event(this.now + delay, this.entered++, what));
	}

	/**
	 * Executes the next event if it is due by {@code end}. Otherwise, advances the time
	 * to {@code end}.
	 */
	boolean runNext(long end) {
		Event next = this.events.peek();
		if (next == null || next.due > end) {
			this.now = end;
			return false;
		}
		this.events.poll();
		this.now = next.due;
		this.done++;
		next.what.run();
		return true;
	}

	private record Event(long due, long order, Runnable what) implements Comparable<Event> {

		@Override
		public int compareTo(Event other) {
			int byTime = Long.compare(this.due, other.due);
			return (byTime != 0) ? byTime : Long.compare(this.order, other.order);
		}

	}

}
