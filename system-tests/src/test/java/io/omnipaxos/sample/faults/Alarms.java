package io.omnipaxos.sample.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

/** Schedules commands, and records each time at which one was applied. */
final class Alarms {

	private static final Duration APART = Duration.ofMillis(100);

	private final List<Rung> rung = new ArrayList<>();

	private int set;

	List<Rung> rung() {
		return List.copyOf(this.rung);
	}

	/**
	 * A scheduled command was applied.
	 *
	 * @param number number of its alarm, from 0 on
	 * @param lateMillis delay until the leader detected that it was due
	 */
	record Rung(int number, long lateMillis) {
	}

	/** Sets alarms one after the other, and returns the total number. */
	record SetAlarms(int count) implements Command<Alarms, Integer> {

		@Override
		public Integer applyTo(Alarms alarms, Applied at) {
			for (int i = 0; i < this.count; i++) {
				Duration delay = APART.multipliedBy(i);
				at.later(delay, new Ring(alarms.set++, at.time().plus(delay)));
			}
			return alarms.set;
		}

	}

	/** A command for a later time. */
	record Ring(int number, Instant due) implements Command<Alarms, Integer> {

		@Override
		public Integer applyTo(Alarms alarms, Applied at) {
			alarms.rung.add(new Rung(this.number, Duration.between(this.due, at.time()).toMillis()));
			return alarms.rung.size();
		}

	}

}
