package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The commands that a command has scheduled, for its unit tests: <pre class="code">
 * Applied at = new Applied(0, Instant.now(), 0);
 * new Hold("A1").applyTo(seats, at);
 * assertThat(at.schedule().commands()).extracting(Schedule.Later::command).containsExactly(new Release("A1"));
 * </pre> Also collects the published events: see {@link Applied#published()}.
 */
public class Schedule {

	static final int MAX_NAME = 200;

	private static final Duration LONGEST = Duration.ofDays(365_000);

	/**
	 * Nanoseconds to add before rounding down, so that scheduled commands are not due
	 * early.
	 */
	static final int ROUND_UP = 999_999;

	/** Created on demand, because most commands schedule and publish nothing. */
	private @Nullable Done done;

	Schedule() {
	}

	private Done done() {
		if (this.done == null) {
			this.done = new Done(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
		}
		return this.done;
	}

	/** Returns the scheduled commands, without cancelled ones. */
	public List<Later> commands() {
		return Collections.unmodifiableList(done().commands());
	}

	/** Returns the names of cancelled commands. */
	public List<String> cancelled() {
		return Collections.unmodifiableList(done().cancelled());
	}

	final void add(Later later) {
		add(later, null);
	}

	/**
	 * Adds a command.
	 * @param time time of the command, or {@code null} if it has a delay
	 */
	void add(Later later, @Nullable Instant time) {
		if (later.delay().compareTo(LONGEST) > 0) {
			throw tooLong(later.delay());
		}
		if (later.name() != null) {
			checkName(later.name());
			done().commands().removeIf((other) -> later.name().equals(other.name()));
		}
		done().commands().add(later);
	}

	static IllegalArgumentException tooLong(Duration delay) {
		return new IllegalArgumentException("A command can't be applied after " + delay);
	}

	void cancel(String name) {
		checkName(name);
		done().commands().removeIf((other) -> name.equals(other.name()));
		done().cancelled().add(name);
	}

	List<Object> published() {
		return Collections.unmodifiableList(done().published());
	}

	void publish(Object event) {
		done().published().add(event);
	}

	/** Returns the {@linkplain Applied#token() token} of the command. */
	long token(Applied at) {
		return token(at.time().toEpochMilli(), at.index());
	}

	/**
	 * Returns a token.
	 * @param highest highest time of the state, in milliseconds of the epoch
	 */
	static long token(long highest, long index) {
		return TimeUnit.MILLISECONDS.toMicros(highest) + index;
	}

	/**
	 * Returns a time in milliseconds of the epoch, rounded up.
	 * @throws IllegalArgumentException if it is out of range
	 */
	static long dueAt(Instant time) {
		if (time.isAfter(Instant.EPOCH.plus(LONGEST))) {
			throw new IllegalArgumentException("A command can't be applied at " + time);
		}
		return time.isAfter(Instant.EPOCH) ? time.plusNanos(ROUND_UP).toEpochMilli() : 0;
	}

	static void checkName(String name) {
		if (name.isEmpty() || name.length() > MAX_NAME) {
			throw new IllegalArgumentException(
					"The name of a scheduled command has 1 to %s characters, and this one has %s".formatted(MAX_NAME,
							name.length()));
		}
	}

	private record Done(List<Later> commands, List<String> cancelled, List<Object> published) {
	}

	/**
	 * A scheduled command.
	 *
	 * @param name its name, or {@code null}
	 * @param delay time until it is applied
	 * @param command the command
	 */
	public record Later(@Nullable String name, Duration delay, Command<?, ?> command) {

		public Later {
			Objects.requireNonNull(delay);
			Objects.requireNonNull(command);
		}

	}

}
