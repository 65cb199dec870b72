package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

import io.omnipaxos.work.internal.base.Pauses;

/**
 * The times at which a {@link WorkRunner} starts a method. With Spring, use {@code @Cron}
 * instead.
 *
 * @param definition differs for other times, as a cron expression with its zone does. The
 * turns before a definition was first used are not made up
 * @param next returns the first turn after a time, if there is one. It must be quick, and
 * the same on every node. Turns are whole milliseconds
 * @param catchUp how late a turn may start, from five seconds to a hundred years. An
 * older one is skipped
 * @since 0.1.0
 */
public record WorkSchedule(String definition, Function<Instant, Optional<Instant>> next, Duration catchUp) {

	/** A turn is usually up to a second late, and more during a leader change. */
	private static final Duration SHORTEST = Duration.ofSeconds(5);

	/**
	 * Creates a schedule.
	 * @throws IllegalArgumentException if the time to catch up is too short or too long
	 */
	public WorkSchedule {
		if (catchUp.compareTo(SHORTEST) < 0 || catchUp.compareTo(Pauses.LONGEST) > 0) {
			throw new IllegalArgumentException("catchUp takes five seconds to a hundred years, and not " + catchUp);
		}
	}

}
