package io.omnipaxos.simulation.internal.life;

import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import org.jspecify.annotations.Nullable;

/**
 * A state that changes with the releases of the application, in the way that the manual
 * allows. The first release has none. The second one counts ticks. The third one also
 * knows strikes, which have a new component in the command, with an enum, and a new
 * field. The fourth one uses them.
 */
final class Timepiece {

	static final String LOG = "timepiece";

	static final int FIRST_RELEASE = 2;

	static final int LAST_RELEASE = 4;

	private final int release;

	private final StateType<Plain> plain = StateType.of(Plain.class, Plain.Tick.class).named(LOG);

	private final StateType<Striking> striking = StateType.of(Striking.class, Striking.Tick.class).named(LOG);

	/** Creates the timepiece of a release that has one. */
	Timepiece(int release) {
		this.release = release;
	}

	StateType<?> type() {
		return (this.release == FIRST_RELEASE) ? this.plain : this.striking;
	}

	/** Returns the timepiece on a node. */
	Hands on(OmniPaxosNode node) {
		if (this.release == FIRST_RELEASE) {
			Replicated<Plain> state = this.plain.on(node);
			return new Hands(state, (request, bell) -> state.submit(request, new Plain.Tick(request)));
		}
		Replicated<Striking> state = this.striking.on(node);
		return new Hands(state, (request, bell) -> state.submit(request,
				new Striking.Tick(request, (this.release == LAST_RELEASE) ? bell : null)));
	}

	/** Accepts the same requests in each release. */
	static final class Hands {

		private final Replicated<? extends Face> state;

		private final Movement movement;

		Hands(Replicated<? extends Face> state, Movement movement) {
			this.state = state;
			this.movement = movement;
		}

		/**
		 * Counts a tick or a strike.
		 * @param request id of the request
		 * @param bell bell to strike, if this release can do that
		 */
		CompletableFuture<Reading> tick(String request, @Nullable Bell bell) {
			return this.movement.tick(request, bell);
		}

		/** Returns the id of the last request. */
		CompletableFuture<Optional<String>> latest() {
			return this.state.read((face) -> Optional.ofNullable(face.latest()));
		}

		/** Returns the same from a copy of the state. */
		CompletableFuture<Optional<String>> latestInCopy() {
			return this.state.copy().thenApply((copy) -> Optional.ofNullable(copy.state().latest()));
		}

		/** Returns the present value of the counter after a reading. */
		CompletableFuture<Long> countAfter(Reading reading) {
			return this.state.readAfter(reading.index(), (face) -> face.count(reading.counted()));
		}

	}

	private interface Movement {

		CompletableFuture<Reading> tick(String request, @Nullable Bell bell);

	}

	/** The common part of all releases. */
	private interface Face {

		/** Returns the id of the last request. */
		@Nullable String latest();

		long count(String counted);

	}

	/** Bells, which are unknown in the second release. */
	enum Bell {

		LOW, HIGH

	}

	/**
	 * An answer of the timepiece.
	 *
	 * @param counted name of the counter: ticks, or the strikes of a bell
	 * @param count value of the counter
	 * @param time time of the last one
	 * @param index index of the command in the log
	 */
	record Reading(String counted, long count, Instant time, long index) {
	}

	/** The state in the second release. */
	static final class Plain implements Face {

		private long ticks;

		private @Nullable String latest;

		@Override
		public @Nullable String latest() {
			return this.latest;
		}

		@Override
		public long count(String counted) {
			return this.ticks;
		}

		/** Counts a tick. */
		record Tick(String request) implements Command<Plain, Reading> {

			@Override
			public Reading applyTo(Plain timepiece, Applied at) {
				timepiece.latest = this.request;
				timepiece.ticks++;
				return new Reading("ticks", timepiece.ticks, at.time(), at.index());
			}

		}

	}

	/** The state in later releases. */
	static final class Striking implements Face {

		private long ticks;

		private @Nullable String latest;

		private final Map<Bell, Long> strikes = new EnumMap<>(Bell.class);

		@Override
		public @Nullable String latest() {
			return this.latest;
		}

		@Override
		public long count(String counted) {
			return counted.equals("ticks") ? this.ticks : this.strikes.getOrDefault(Bell.valueOf(counted), 0L);
		}

		/** Counts a tick, or strikes a bell. */
		record Tick(String request, @Nullable Bell bell) implements Command<Striking, Reading> {

			@Override
			public Reading applyTo(Striking timepiece, Applied at) {
				timepiece.latest = this.request;
				if (this.bell == null) {
					timepiece.ticks++;
					return new Reading("ticks", timepiece.ticks, at.time(), at.index());
				}
				return new Reading(this.bell.name(), timepiece.strikes.merge(this.bell, 1L, Long::sum), at.time(),
						at.index());
			}

		}

	}

}
