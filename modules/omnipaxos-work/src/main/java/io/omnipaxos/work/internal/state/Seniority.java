package io.omnipaxos.work.internal.state;

import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders works by their starts. Many share a millisecond, and the {@linkplain Work#key
 * key} of each has the token of its command, and a seed that rises within that command. A
 * child has another key, so its last turn has to do.
 */
public record Seniority(long started, long token, long seed, long turn) implements Comparable<Seniority> {

	private static final Pattern KEY = Pattern.compile("([0-9a-f]{1,16})-([0-9a-f]{1,16})");

	private static final Comparator<Seniority> ORDER = Comparator.comparingLong(Seniority::started)
		.thenComparingLong(Seniority::token)
		.thenComparingLong(Seniority::seed)
		.thenComparingLong(Seniority::turn);

	public static Seniority of(Work work) {
		long started = Objects.requireNonNullElse(work.started, work.since);
		Matcher key = KEY.matcher(work.key);
		return key.matches() ? new Seniority(started, Long.parseUnsignedLong(key.group(1), 16),
				Long.parseUnsignedLong(key.group(2), 16), work.turn) : new Seniority(started, 0, 0, work.turn);
	}

	/**
	 * Returns whether the work existed before a command. Unlike the time, tokens and
	 * turns never go back.
	 */
	public boolean isBefore(BulkChanges.Moment command) {
		if (this.turn != 0 && this.turn < command.index()) {
			return true;
		}
		return (this.token != 0) ? this.token < command.token() : this.started <= command.time();
	}

	@Override
	public int compareTo(Seniority other) {
		return ORDER.compare(this, other);
	}

}
