package io.omnipaxos.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.simulation.internal.life.Application;
import io.omnipaxos.simulation.internal.life.Publishing;

/**
 * Seats that are reserved for some seconds, and then released automatically. An effect
 * confirms each reservation.
 */
public final class Holds {

	private static final Duration TIME = Duration.ofSeconds(3);

	/** The cluster may have been without a majority. */
	private static final Duration LATEST = Duration.ofMinutes(3);

	/** End of each reservation, by the index of its command. */
	private final Map<Long, Instant> open = new TreeMap<>();

	private final List<Held> held = new ArrayList<>();

	private final Set<Long> confirmed = new TreeSet<>();

	private int early;

	private int twice;

	private int late;

	/** Returns the simulated application, whose clients also use locks. */
	public static Application<Holds> application() {
		return new Application<>(
				() -> StateType.of(Holds.class, Hold.class, Release.class, Confirm.class).publishing(Held.class),
				Holds::anyCommand, (holds) -> holds.early + holds.twice + holds.late == 0, true,
				new Publishing<>(Held.class, (event) -> new Confirm(event.hold()), (holds) -> holds.held,
						(holds) -> holds.confirmed.size()),
				null);
	}

	private static Command<Holds, ?> anyCommand(RandomGenerator chance) {
		return new Hold(chance.nextInt(100));
	}

	/** Reserves a seat, and schedules its release. */
	public record Hold(int seat) implements Command<Holds, Integer> {

		@Override
		public Integer applyTo(Holds holds, Applied at) {
			if (holds.open.values().stream().anyMatch((end) -> end.plus(LATEST).isBefore(at.time()))) {
				holds.late++;
			}
			holds.open.put(at.index(), at.time().plus(TIME));
			at.later(TIME, new Release(at.index()));
			Held event = new Held(at.index());
			holds.held.add(event);
			at.publish(event);
			return this.seat;
		}

	}

	/** Ends a reservation. */
	public record Release(long hold) implements Command<Holds, Boolean> {

		@Override
		public Boolean applyTo(Holds holds, Applied at) {
			Instant end = holds.open.remove(this.hold);
			if (end == null) {
				holds.twice++;
			}
			else if (at.time().isBefore(end)) {
				holds.early++;
			}
			return end != null;
		}

	}

	/** Event of a new reservation. */
	public record Held(long hold) {
	}

	/** Confirms a reservation after its event was handled. */
	public record Confirm(long hold) implements Command<Holds, Boolean> {

		@Override
		public Boolean applyTo(Holds holds, Applied at) {
			boolean first = holds.confirmed.add(this.hold);
			if (!first) {
				holds.twice++;
			}
			return first;
		}

	}

}
