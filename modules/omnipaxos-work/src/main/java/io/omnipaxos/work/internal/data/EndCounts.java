package io.omnipaxos.work.internal.data;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts finished works by the time of their end, so that no query has to count their
 * rows. Times are in milliseconds.
 */
public final class EndCounts {

	/** For the whole retention, by the hours of the epoch. */
	private final NavigableMap<Long, Integer> hours = new TreeMap<>();

	/** For the last hour, by the minutes of the epoch. */
	private final NavigableMap<Long, Integer> minutes = new TreeMap<>();

	public void add(long time, int works) {
		add(this.hours, TimeUnit.MILLISECONDS.toHours(time), works);
		add(this.minutes, TimeUnit.MILLISECONDS.toMinutes(time), works);
	}

	private static void add(NavigableMap<Long, Integer> counts, long key, int works) {
		if (counts.merge(key, works, Integer::sum) <= 0) {
			counts.remove(key);
		}
	}

	public void trim(long now, Duration retention) {
		this.hours.headMap(firstHour(now, retention)).clear();
		this.minutes.headMap(TimeUnit.MILLISECONDS.toMinutes(now) - TimeUnit.HOURS.toMinutes(1)).clear();
	}

	/** Includes those that have expired within the present hour. */
	public int total(long now, Duration retention) {
		return this.hours.tailMap(firstHour(now, retention)).values().stream().mapToInt(Integer::intValue).sum();
	}

	public int inMinute(long minute) {
		return this.minutes.getOrDefault(minute, 0);
	}

	private static long firstHour(long now, Duration retention) {
		return TimeUnit.MILLISECONDS.toHours(now - retention.toMillis());
	}

}
