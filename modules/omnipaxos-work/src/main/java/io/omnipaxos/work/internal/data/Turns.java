package io.omnipaxos.work.internal.data;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How far the schedule of a method has come in the {@code WorkTable}. Times are in
 * milliseconds.
 */
public final class Turns {

	/** Follows the schedule in the names of all its periods but the first. */
	private static final String AGAIN = " again after ";

	/** The turns up to this time were started or skipped. */
	public long last;

	/**
	 * When each period with a schedule began. A period is named after its schedule, and
	 * lasts until one with another schedule begins. Nodes that run by then keep their
	 * period, so both schedules apply while a release is deployed.
	 */
	private final Map<String, Long> since = new TreeMap<>();

	public void add(String period, long time) {
		this.since.putIfAbsent(period, time);
	}

	/**
	 * Returns the time after which the next turn of a schedule comes, unless it needs a
	 * new period.
	 * @param got when the node got the schedule
	 */
	public Optional<Instant> position(String schedule, long got) {
		long replaced = replaced(schedule, got);
		return this.since.entrySet()
			.stream()
			.filter((period) -> isOf(period.getKey(), schedule) && period.getValue() >= replaced)
			.map((period) -> Instant.ofEpochMilli(Math.max(period.getValue(), this.last)))
			.min(Comparator.naturalOrder());
	}

	/**
	 * Returns the name of a new period, which is the same for nodes that start together.
	 */
	public String nextPeriod(String schedule, long got) {
		return this.since.containsKey(schedule) ? schedule + AGAIN + replaced(schedule, got) : schedule;
	}

	/** Returns when another schedule began last, up to a time. */
	private long replaced(String schedule, long time) {
		return this.since.entrySet()
			.stream()
			.filter((period) -> !isOf(period.getKey(), schedule) && period.getValue() <= time)
			.mapToLong(Map.Entry::getValue)
			.max()
			.orElse(Long.MIN_VALUE);
	}

	private static boolean isOf(String period, String schedule) {
		return period.equals(schedule) || period.startsWith(schedule + AGAIN);
	}

}
