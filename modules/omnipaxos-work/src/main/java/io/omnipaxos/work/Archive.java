package io.omnipaxos.work;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.node.internal.release.Release.V0_1_0;

/**
 * What a {@link WorkTable} stores about the works that have left the heap for a table of
 * the database. Its size does not depend on their number.
 * <p>
 * Invariant: a work that is not in the heap is as its row says. No command reads a row,
 * so a caller brings it along. {@code docs/inside/resting-workflows.md} has the rules
 * that keep an old row from coming back.
 */
final class Archive {

	/** Most of these ids are taken by the next command. */
	private static final int KEPT_FREE = 10_000;

	/** The writer may have failed if it has not said more for this long. */
	private static final long BEHIND_MILLIS = 10_000;

	private static final int ID_BYTES = 150;

	/** Counts the commands that have evicted works. */
	private long evictions;

	/** That count at the latest evictions, by id, the oldest first. */
	private final Map<String, Long> evicted = new LinkedHashMap<>();

	/** All evictions after this count are among those. */
	long horizon;

	/** Ids that are known to have no work. */
	private final Set<String> free = new LinkedHashSet<>();

	/** By the names of the methods. */
	final Map<String, Resting> resting = new TreeMap<>();

	/** By their {@linkplain Backlog#name names}. */
	final Map<String, Backlog> backlogs = new TreeMap<>();

	/** The highest position in any backlog so far. Absent below level 8. */
	private @Nullable Long lastPosition;

	private final EndCounts done = new EndCounts();

	private final EndCounts cancelled = new EndCounts();

	/** When the writer has said that it is behind, or zero. No command reads it. */
	transient long behindAt;

	/**
	 * What the table took when the writer had last caught up. Only the brake reads it.
	 */
	transient long bytesLeft;

	/** Counts the evictions that the writer has asked for, also those of no work. */
	transient long turnsOfWriter;

	/** Returns whether a work may leave the heap, because nothing there refers to it. */
	static boolean canEvict(WorkTable table, String id, Work work) {
		if (work.state != State.WAITING) {
			return work.isFinished();
		}
		if (work.position != null && table.level() >= V0_1_0 && (work.hasBegun() || work.deadline != null)) {
			// It was retried. The timers of a work in a backlog are not set when it
			// returns.
			return false;
		}
		return !work.cancelling && work.parent == null && work.children().isEmpty() && !table.isQueued(id, work)
				&& !table.awaitingRoom.contains(id) && (work.position != null || (work.limitKey == null
						&& work.waiting().findAny().isPresent() && !work.waitsAfterFailure()));
	}

	long evictions() {
		return this.evictions;
	}

	/** Returns whether works come faster than they leave. */
	boolean isBehind(long now) {
		return Math.abs(now - this.behindAt) < BEHIND_MILLIS;
	}

	long heapBytes() {
		return (long) ID_BYTES * (this.evicted.size() + this.free.size());
	}

	/** Returns whether an id that is not in the heap may have a work. */
	boolean mayHave(String id) {
		return this.evictions > 0 && !this.free.contains(id);
	}

	/** Returns how many of its works have not ended. */
	int waiting() {
		return this.resting.values().stream().mapToInt(Resting::works).sum()
				+ this.backlogs.values().stream().mapToInt((backlog) -> backlog.stored).sum();
	}

	EndCounts ends(State state) {
		return (state == State.DONE) ? this.done : this.cancelled;
	}

	/** A new work takes an id, and waits behind the backlog of its method or key. */
	void added(WorkTable table, String id, Work work, Applied at) {
		this.free.remove(id);
		Backlog backlog = this.backlogs.get(work.method);
		if (work.parent != null && !keepsOrderOfKey(table, work, backlog != null)) {
			return;
		}
		if (backlog != null) {
			backlog.append(id, work, nextPosition(table, at));
		}
		else {
			queueBehindKey(table, id, nextPosition(table, at));
		}
	}

	/**
	 * Returns a position behind all earlier ones. From level 8 on, one command may need
	 * many, so they run ahead of the indexes.
	 */
	long nextPosition(WorkTable table, Applied at) {
		if (table.level() < V0_1_0) {
			return at.index();
		}
		this.lastPosition = Math.max(at.index(), (this.lastPosition != null) ? this.lastPosition + 1 : 0);
		return this.lastPosition;
	}

	/**
	 * A child only waits in a backlog for the order of its key. It never waits in that of
	 * an ancestor's method, where further ancestors could fill the heap before its turn.
	 */
	private static boolean keepsOrderOfKey(WorkTable table, Work child, boolean methodHasBacklog) {
		return table.level() >= V0_1_0 && table.keyLimits.digestOf(child) != null
				&& !(methodHasBacklog && Children.isRecursive(table, child));
	}

	/**
	 * A work that restarts waits behind the others of its key. Endless works would
	 * otherwise keep the key's queue long, so that its backlog never moves.
	 */
	void restarted(WorkTable table, String id, Work work, Applied at) {
		String key = table.keyLimits.digestOf(work);
		if (key != null && (table.level() >= V0_1_0 || this.backlogs.containsKey(Backlog.name(work.method, key)))) {
			added(table, id, work, at);
		}
	}

	/** A work that has failed has given up its place, too. */
	void retried(WorkTable table, String id, Work work, Applied at) {
		if (table.level() >= V0_1_0) {
			restarted(table, id, work, at);
		}
	}

	/** Puts a work into the backlog of its key, if that has one or needs one. */
	void queueBehindKey(WorkTable table, String id, long position) {
		Work work = table.work(id);
		String key = table.keyLimits.digestOf(work);
		String name = Backlog.name(work.method, key);
		if (key != null && (this.backlogs.containsKey(name) || table.keyLimits.hasLongQueue(work.method, key))) {
			work.limitKey = key;
			this.backlogs.computeIfAbsent(name, (first) -> Backlog.after(position - 1)).append(id, work, position);
		}
	}

	/** Takes a work that is cancelled out of its backlog. */
	void leaveBacklog(Work work) {
		Backlog backlog = backlogOf(work);
		if (backlog != null) {
			backlog.present.remove(work.position);
		}
		Backlog.leave(work);
	}

	/** Evicts the works that still have the revisions of their rows. */
	void evict(WorkTable table, Map<String, Long> revisions, Applied at) {
		List<String> ids = new TreeMap<>(revisions).keySet().stream().filter((id) -> {
			Work work = table.works().get(id);
			return work != null && Long.valueOf(work.revision()).equals(revisions.get(id)) && canEvict(table, id, work);
		}).toList();
		if (ids.isEmpty()) {
			return;
		}
		this.evictions++;
		Set<String> finished = new HashSet<>();
		for (String id : ids) {
			Work work = table.work(id);
			remember(id, table.limits.evictions());
			if (work.hasEnded()) {
				ends(work.state).add(work.since, 1);
				finished.add(id);
			}
			else {
				evictWaiting(id, work, at);
				table.drop(id);
			}
		}
		table.finished.evict(finished);
		this.done.trim(at.time().toEpochMilli(), table.finished.time());
		this.cancelled.trim(at.time().toEpochMilli(), table.finished.time());
	}

	private void remember(String id, int most) {
		this.evicted.remove(id);
		this.evicted.put(id, this.evictions);
		if (this.evicted.size() > most) {
			Iterator<Long> oldest = this.evicted.values().iterator();
			this.horizon = oldest.next();
			oldest.remove();
		}
	}

	private void evictWaiting(String id, Work work, Applied at) {
		Backlog backlog = backlogOf(work);
		if (backlog != null) {
			backlog.present.remove(work.position);
			backlog.stored++;
			return;
		}
		this.resting.merge(work.method, new Resting(1, work.code), Resting::plus);
		at.cancelLater(id);
		if (work.deadline != null) {
			at.cancelLater(Names.ofDeadline(work.key));
		}
	}

	private @Nullable Backlog backlogOf(Work work) {
		return (work.position != null) ? this.backlogs.get(Backlog.nameOf(work)) : null;
	}

	/**
	 * Takes what a caller has found in the database, except for ids that are in the heap.
	 * @param seen the count of evictions before the caller's query
	 * @param absent ids without a row
	 * @return whether none of it was out of date
	 */
	boolean load(WorkTable table, long seen, List<StoredWork> found, Collection<String> absent, Applied at) {
		List<StoredWork> missing = found.stream().filter((row) -> !table.works().containsKey(row.id)).toList();
		List<String> unused = absent.stream().filter((id) -> !table.works().containsKey(id)).toList();
		if (missing.stream().anyMatch((row) -> isEvictedAfter(row.id, seen))
				|| unused.stream().anyMatch((id) -> isEvictedAfter(id, seen))) {
			return false;
		}
		found.forEach((row) -> table.finished.fill(row.id, row.work));
		missing.forEach((row) -> restore(table, row.id, row.work, at));
		this.free.addAll(unused);
		while (this.free.size() > KEPT_FREE) {
			this.free.remove(this.free.iterator().next());
		}
		return true;
	}

	boolean isEvictedAfter(String id, long seen) {
		return seen < this.horizon || seen < this.evicted.getOrDefault(id, 0L);
	}

	private void restore(WorkTable table, String id, Work work, Applied at) {
		this.free.remove(id);
		table.restore(id, work);
		Backlog backlog = backlogOf(work);
		if (work.hasEnded()) {
			ends(work.state).add(work.since, -1);
			table.finished.restore(id);
		}
		else if (backlog != null) {
			backlog.present.put(work.position, id);
			backlog.stored = Math.max(0, backlog.stored - 1);
		}
		else if (work.position != null) {
			// Its backlog has closed while its row was missing.
			Backlog.leave(work);
			table.run(id, work, at);
		}
		else {
			this.resting.computeIfPresent(work.method, (method, before) -> before.minusOne());
			setTimers(table, id, work, at);
		}
	}

	private static void setTimers(WorkTable table, String id, Work work, Applied at) {
		table.schedule(id, work, at);
		if (work.deadline != null) {
			table.history().activity.hasDeadlines = true;
			at.later(Names.ofDeadline(work.key), Duration.ofMillis(work.deadline - at.time().toEpochMilli()),
					new TimerCommand.TimeOut(id, work.lengthOfDeadline()));
		}
	}

	/**
	 * The works of a method that wait in the database for a time or a value.
	 *
	 * @param code checksum of a class that would wait where each of them does, or zero
	 */
	record Resting(int works, long code) {

		Resting plus(Resting other) {
			return new Resting(this.works + other.works, (this.code == other.code) ? this.code : 0);
		}

		@Nullable Resting minusOne() {
			return (this.works > 1) ? new Resting(this.works - 1, this.code) : null;
		}

	}

}
