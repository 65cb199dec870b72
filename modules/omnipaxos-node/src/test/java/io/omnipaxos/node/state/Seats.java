package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/** Seats that are held for some time. */
final class Seats {

	static final StateType<Seats> TYPE = StateType.of(Seats.class, Hold.class, Release.class, Fail.class, Wait.class);

	/** By seat, the index of the command that holds it. */
	private final Map<String, Long> holds = new TreeMap<>();

	private final List<Released> released = new ArrayList<>();

	Map<String, Long> holds() {
		return Map.copyOf(this.holds);
	}

	List<Released> released() {
		return List.copyOf(this.released);
	}

	record Released(String seat, long index, Instant time, int chance) {
	}

	record Hold(String seat, Duration time) implements Command<Seats, Long> {

		@Override
		public Long applyTo(Seats seats, Applied at) {
			seats.holds.put(this.seat, at.index());
			at.later(this.time, new Release(this.seat, at.index()));
			return at.index();
		}

	}

	record Release(String seat, long hold) implements Command<Seats, Boolean> {

		@Override
		public Boolean applyTo(Seats seats, Applied at) {
			seats.released.add(new Released(this.seat, at.index(), at.time(), at.newRandom().nextInt()));
			return seats.holds.remove(this.seat, this.hold);
		}

	}

	record Fail(String seat) implements Command<Seats, Void> {

		@Override
		public Void applyTo(Seats seats, Applied at) {
			throw new IllegalStateException("There is no seat " + this.seat);
		}

	}

	/** Blocks the state's thread on every node until a test releases it. */
	record Wait() implements Command<Seats, Boolean> {

		static volatile CountDownLatch end = new CountDownLatch(0);

		@Override
		public Boolean applyTo(Seats seats, Applied at) {
			return StateCluster.opens(end);
		}

	}

}
