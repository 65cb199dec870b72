package io.omnipaxos.work;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How far the schedule of a method has come in the {@link WorkTable}. Times are in
 * milliseconds.
 */
final class Turns {

	/** The turns up to this time were started or skipped. */
	long last;

	/**
	 * Since when the method has each schedule. It has two while a release that changes it
	 * is deployed.
	 */
	private final Map<String, Long> since = new TreeMap<>();

	void add(String schedule, long time) {
		this.since.putIfAbsent(schedule, time);
	}

	/**
	 * Returns the time after which the next turn of a schedule comes, if that is known.
	 */
	Optional<Instant> position(String schedule) {
		return Optional.ofNullable(this.since.get(schedule))
			.map((time) -> Instant.ofEpochMilli(Math.max(time, this.last)));
	}

}
