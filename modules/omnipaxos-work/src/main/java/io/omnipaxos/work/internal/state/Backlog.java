package io.omnipaxos.work.internal.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import io.omnipaxos.node.state.Applied;
import org.jspecify.annotations.Nullable;

/**
 * The works of a method that have not been offered to its limits and workers yet, so that
 * they can wait in the database. Their positions rise with their starts, and they leave
 * in that order. A key with a long queue has its own backlog, which comes after that of
 * the method, so that other keys can pass it.
 */
public final class Backlog {

	/** Stands between the method and the digest of the key in the name of a backlog. */
	private static final char SEPARATOR = '\0';

	/** The ids of those that are in the heap, by their positions. */
	public final NavigableMap<Long, String> present = new TreeMap<>();

	/** How many are not in the heap. */
	public int stored;

	/** All up to this position have left. */
	public long passed;

	/** None was started before this time, in milliseconds. */
	public long since;

	/** Creates one that ignores the old rows of earlier backlogs, up to a position. */
	static Backlog after(long position) {
		Backlog backlog = new Backlog();
		backlog.passed = position;
		return backlog;
	}

	static String name(String method, @Nullable String key) {
		return (key != null) ? method + SEPARATOR + key : method;
	}

	/** Returns the name of the backlog in which a work has its position. */
	static String nameOf(Work work) {
		return name(work.method, work.limitKey);
	}

	public static String methodOf(String name) {
		int end = name.indexOf(SEPARATOR);
		return (end >= 0) ? name.substring(0, end) : name;
	}

	public static @Nullable String keyOf(String name) {
		int end = name.indexOf(SEPARATOR);
		return (end >= 0) ? name.substring(end + 1) : null;
	}

	/** The key is read again at its limit, which may have changed meanwhile. */
	static void leave(Work work) {
		work.position = null;
		work.limitKey = null;
	}

	boolean isEmpty() {
		return this.stored == 0 && this.present.isEmpty();
	}

	void append(String id, Work work, long position) {
		if (isEmpty()) {
			this.since = Objects.requireNonNullElse(work.started, work.since);
		}
		work.position = position;
		this.present.put(position, id);
	}

	/**
	 * Returns whether a work is queued, and as it would come from its method's backlog.
	 */
	public static boolean mayTakeBack(WorkTable table, String id, Work work) {
		return work.place != null && work.parent == null && !work.cancelling && !work.hasBegun()
				&& !table.keyLimits.hasLimit(work.method) && table.isQueued(id, work);
	}

	/** Puts a work before all others, at a position that is lower than all so far. */
	void takeBack(WorkTable table, String id, long position, Applied at) {
		Work work = table.work(id);
		table.dequeue(id, work);
		table.touch(work, at);
		work.place = null;
		work.position = position;
		this.passed = position - 1;
		this.since = work.queuedSince;
		this.present.put(work.position, id);
	}

	/**
	 * Removes the first works, and returns their ids by their positions.
	 * @param until a position up to which all are in the heap
	 */
	Map<Long, String> take(WorkTable table, long until, int most) {
		Map<Long, String> ids = new TreeMap<>();
		NavigableMap<Long, String> next = this.present.headMap(until, true);
		while (!next.isEmpty() && ids.size() < most) {
			Map.Entry<Long, String> first = Objects.requireNonNull(next.pollFirstEntry());
			Work work = table.work(first.getValue());
			leave(work);
			this.passed = first.getKey();
			this.since = work.since;
			ids.put(first.getKey(), first.getValue());
		}
		if (next.isEmpty() && until != ArchiveCommand.Admit.ALL) {
			// The rows up to there may all be old ones, of works that were cancelled.
			this.passed = Math.max(this.passed, until);
		}
		return ids;
	}

}
