package io.omnipaxos.work.internal.state;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.work.internal.base.Names;

/**
 * What the workers have been doing lately. It is no part of the state, so a node only
 * knows what it has applied.
 */
public final class Activity {

	private static final int SECONDS = 60;

	/** The latest reports of the workers that have a backlog, by their numbers. */
	final Map<Long, BacklogReport> reports = new HashMap<>();

	public final UncountedEnds uncounted = new UncountedEnds();

	public final BulkChanges changes = new BulkChanges();

	public final Holds holds = new Holds();

	/** How many works of each method have ended in each of its latest seconds. */
	private final Map<String, NavigableMap<Long, Integer>> ends = new HashMap<>();

	/** The id of the turn of each method that was started last, also by hand. */
	private final Map<String, String> turns = new HashMap<>();

	void started(String id, String method) {
		if (Names.isTurn(id, method)) {
			this.turns.put(method, id);
		}
	}

	public Optional<String> latestTurn(String method) {
		return Optional.ofNullable(this.turns.get(method));
	}

	void ended(Work work) {
		NavigableMap<Long, Integer> seconds = this.ends.computeIfAbsent(work.method, (first) -> new TreeMap<>());
		seconds.merge(TimeUnit.MILLISECONDS.toSeconds(work.since), 1, Integer::sum);
		if (seconds.size() > SECONDS) {
			seconds.pollFirstEntry();
		}
	}

	public int endedInLastMinute(String method, long now) {
		return this.ends.getOrDefault(method, Collections.emptyNavigableMap())
			.tailMap(TimeUnit.MILLISECONDS.toSeconds(now) - SECONDS, false)
			.values()
			.stream()
			.mapToInt(Integer::intValue)
			.sum();
	}

	public Optional<BacklogReport.Backlog> backlog(long worker, String method) {
		return Optional.ofNullable(this.reports.get(worker)).map((report) -> report.methods().get(method));
	}

}
