package io.omnipaxos.spring.internal.work;

import java.util.UUID;

/**
 * Makes keys for the rows of starts, which sort in the order in which they were made. So
 * the table needs no sequence. Thread-safe.
 */
final class StartKeys {

	/** The first group of a UUID, with digits only, which every collation sorts alike. */
	private static final int FIRST = 10_000_000;

	private static final int LAST = 99_999_999;

	private long millis;

	private int number = FIRST;

	/** Returns the next key, also if the clock was set back. */
	synchronized Position next(long now) {
		if (now > this.millis || this.number == LAST) {
			this.millis = Math.max(now, this.millis + 1);
			this.number = FIRST;
		}
		String count = Integer.toString(this.number++);
		return new Position(this.millis, count + UUID.randomUUID().toString().substring(count.length()));
	}

	/** Returns whether the clock was set back, so that a key does not tell its age. */
	synchronized boolean areAhead(long now) {
		return this.millis > now + 1000;
	}

	/** Rows are sorted by their time, and then by their text. */
	record Position(long millis, String text) {
	}

}
