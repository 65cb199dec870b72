package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;

import org.jspecify.annotations.Nullable;

/**
 * The index, time and random seed with which a command is applied. They are the same on
 * every node, and whenever the command is applied again.
 *
 * @param index index of the command in the log. It rises with each command, but starts
 * again if the log does: as a fencing token, use the {@link #token}
 * @param time time in milliseconds at which the command was submitted, by the clock of
 * the node that received it. It is never earlier than that of the previous command,
 * except after {@link Replicated#resetTime}. If one node's clock was ahead, the time
 * stays the same until the other clocks reach it; if it is off by more than a minute, it
 * is ignored. A scheduled command never gets an earlier time than that of its schedule,
 * and the next one may get an earlier time if clocks were set back meanwhile
 * @param seed seed of the random numbers
 * @param schedule collects what the command schedules and publishes. Ignored in
 * comparisons
 */
public record Applied(long index, Instant time, long seed, Schedule schedule) {

	/** Creates one without scheduled commands, as for a unit test of a command. */
	public Applied(long index, Instant time, long seed) {
		this(index, time, seed, new Schedule());
	}

	/**
	 * Returns a fencing token: a positive number that rises with every command of this
	 * log. It also rises if the cluster was restored from a backup or restarted without
	 * its log, and after {@link Replicated#resetTime}.
	 * <p>
	 * It consists of the time and the index. While the cluster may have a node of the
	 * previous release, it is the index plus one.
	 */
	public long token() {
		return this.schedule.token(this);
	}

	/** Returns random numbers. Each call starts with the same ones. */
	public Random newRandom() {
		return new Random(this.seed);
	}

	/**
	 * Schedules another command, which is applied once, at the same index on every node.
	 * It gets the scheduled time, or a later one. No caller gets its result.
	 * <p>
	 * Scheduled commands are part of the state. Like any other change, they remain if
	 * this command throws an exception afterwards.
	 * <p>
	 * A delay never ends early. It usually ends a few milliseconds late, and up to a
	 * second late if clocks differ.
	 * @param delay time until then, by the monotonic clock of the leader; as soon as
	 * possible if it is zero or negative
	 * @param command command of the same state
	 * @throws IllegalArgumentException if the state has no such command, it can't be
	 * written, or the delay is longer than 365,000 days
	 */
	public void later(Duration delay, Command<?, ?> command) {
		this.schedule.add(new Schedule.Later(null, delay, command));
	}

	/**
	 * Same as above, with a name. There is at most one scheduled command for each name:
	 * this one replaces the previous one, whether that was scheduled here or by
	 * {@link Replicated#submitLater}.
	 * @param name name of 1 to 200 characters
	 */
	public void later(String name, Duration delay, Command<?, ?> command) {
		this.schedule.add(new Schedule.Later(Objects.requireNonNull(name), delay, command));
	}

	/**
	 * Schedules another command for a time, or as soon as possible if that has passed.
	 * Use it for recurring commands that make up for missed runs.
	 * @param time time by the clock of the leader, as with
	 * {@link Replicated#submitLater}. {@link Replicated#resetTime} does not change it
	 * @param command command of the same state
	 * @throws IllegalArgumentException as {@link #later(Duration, Command)} does
	 */
	public void later(Instant time, Command<?, ?> command) {
		this.schedule.add(new Schedule.Later(null, until(time), command), time);
	}

	/**
	 * Same as above, with a name, as {@link #later(String, Duration, Command)} does.
	 * @param name name of 1 to 200 characters
	 */
	public void later(String name, Instant time, Command<?, ?> command) {
		this.schedule.add(new Schedule.Later(Objects.requireNonNull(name), until(time), command), time);
	}

	private Duration until(Instant at) {
		return at.isAfter(this.time) ? Duration.between(this.time, at) : Duration.ZERO;
	}

	/** Cancels the scheduled command with a name, if it was not applied yet. */
	public void cancelLater(String name) {
		this.schedule.cancel(name);
	}

	/**
	 * Publishes an event. The state keeps the latest 100,000, and all that are open for
	 * an effect. An event is identified by the index of this command, and its number
	 * there.
	 * <p>
	 * Like any other change, it remains if this command throws an exception afterwards.
	 * @param event event of a type that was {@linkplain StateType#publishing named}
	 * @throws IllegalArgumentException if its type was not named, or it can't be written
	 * @throws IllegalStateException if this command alone publishes more events than the
	 * state can keep
	 */
	public void publish(Object event) {
		this.schedule.publish(Objects.requireNonNull(event));
	}

	/** Returns the published events, for unit tests of the command. */
	public List<Object> published() {
		return this.schedule.published();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Applied applied && this.index == applied.index && this.seed == applied.seed
				&& this.time.equals(applied.time);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.index, this.time, this.seed);
	}

	@Override
	public String toString() {
		return "Applied[index=%s, time=%s, seed=%s]".formatted(this.index, this.time, this.seed);
	}

}
