package io.omnipaxos.work.internal.state;

import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.objects.internal.shape.NotCompared;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.EndCounts;
import io.omnipaxos.work.internal.state.RowCounts.Fault;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.node.internal.release.Release.V0_0_8;

/**
 * What a {@link WorkTable} stores about the works that have left the heap for a table of
 * the database. Its size does not depend on their number, apart from the ids that
 * commands have missed.
 * <p>
 * Invariant: a work that is not in the heap is as its row says. No command reads a row,
 * so a caller brings it along. {@code docs/inside/resting-workflows.md} has the rules
 * that keep an old row from coming back.
 */
public final class Archive {

	/** Most of these ids are taken by the next command. */
	private static final int KEPT_FREE = 10_000;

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
	public final Map<String, Resting> resting = new TreeMap<>();

	/** By their {@linkplain Backlog#name names}. */
	public final Map<String, Backlog> backlogs = new TreeMap<>();

	/** The highest position in any backlog so far. Absent below level 8. */
	private @Nullable Long lastPosition;

	/** The lowest one, once a work was taken back. */
	private @Nullable Long firstPosition;

	/** By the names of the methods. Absent below level 8. */
	@NotCompared
	private @Nullable Map<String, RowCounts> counts;

	/** The works that commands have missed, the first one first. Absent below level 8. */
	private @Nullable Map<String, Set<Comeback>> wanted;

	private final EndCounts done = new EndCounts();

	private final EndCounts cancelled = new EndCounts();

	/**
	 * What the table took when the writer had last caught up. Only the brake reads it.
	 */
	public transient long bytesLeft;

	/** Counts the evictions that the writer has asked for, also those of no work. */
	public transient long turnsOfWriter;

	/**
	 * Returns whether a work may leave the heap. A parent stays while any of its children
	 * does, so commands always find the ancestors of a work. A new work only leaves from
	 * a backlog, where none can overtake it.
	 */
	public static boolean canEvict(WorkTable table, String id, Work work) {
		if (work.hasEnded()) {
			return work.isFinished();
		}
		return (table.level() < V0_0_8) ? IdleEviction.allows(table, id, work) : work.worker == Work.NONE
				&& !Children.hasAnyInHeap(table, work) && !Backlog.mayTakeBack(table, id, work);
	}

	public long evictions() {
		return this.evictions;
	}

	long heapBytes() {
		return (long) ID_BYTES * (this.evicted.size() + this.free.size() + wanted().size())
				+ counts().values().stream().mapToLong(RowCounts::heapBytes).sum();
	}

	public Map<String, RowCounts> counts() {
		return (this.counts != null) ? this.counts : Map.of();
	}

	/** Returns the methods that have works in progress here. */
	public Set<String> methods() {
		Set<String> methods = new TreeSet<>(this.resting.keySet());
		this.backlogs.keySet().forEach((name) -> methods.add(Backlog.methodOf(name)));
		return methods;
	}

	/** Returns how many works of a method have a row with a state that is not an end. */
	public int rows(String method, String state) {
		RowCounts known = counts().getOrDefault(method, new RowCounts());
		if (!state.equals(State.WAITING.name())) {
			return known.of(state);
		}
		int others = known.of(StoredWork.QUEUED) + known.of(State.STUCK.name()) + known.of(State.FAILED.name());
		return this.resting.getOrDefault(method, new Resting(0, 0)).works() - others + rowsInBacklogs(method);
	}

	/**
	 * Returns how many of the waiting rows of a method are in a backlog, or wait for
	 * their key.
	 */
	public int rowsBeforeQueue(String method) {
		return rowsInBacklogs(method)
				+ counts().getOrDefault(method, new RowCounts()).of(RowCounts.Trait.WAITS_FOR_KEY);
	}

	private int rowsInBacklogs(String method) {
		return backlogs(method::equals).mapToInt((backlog) -> backlog.stored).sum();
	}

	/** Returns the backlogs of some methods, and of their keys. */
	public Stream<Backlog> backlogs(Predicate<String> methods) {
		return this.backlogs.entrySet()
			.stream()
			.filter((one) -> methods.test(Backlog.methodOf(one.getKey())))
			.map(Map.Entry::getValue);
	}

	/** Returns the ids that have to return before any others. */
	public Set<String> wanted() {
		return (this.wanted != null) ? this.wanted.keySet() : Set.of();
	}

	void want(String id, Comeback effect) {
		this.wanted = (this.wanted != null) ? this.wanted : new LinkedHashMap<>();
		this.wanted.computeIfAbsent(id, (first) -> new TreeSet<>()).add(effect);
	}

	/** Returns whether an id that is not in the heap may have a work. */
	boolean mayHave(String id) {
		return this.evictions > 0 && !this.free.contains(id);
	}

	public EndCounts ends(State state) {
		return (state == State.DONE) ? this.done : this.cancelled;
	}

	/** A new work takes an id, and waits behind the backlog of its method or key. */
	void added(WorkTable table, String id, Work work, Applied at) {
		this.free.remove(id);
		Backlog backlog = this.backlogs.get(work.method);
		// In the backlog of an ancestor, further ancestors could fill the heap before the
		// turn of a child.
		if (work.parent != null && (table.level() < V0_0_8 || (backlog != null && Children.isRecursive(table, work)))) {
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
		if (table.level() < V0_0_8) {
			return at.index();
		}
		this.lastPosition = Math.max(at.index(), (this.lastPosition != null) ? this.lastPosition + 1 : 0);
		return this.lastPosition;
	}

	/**
	 * Returns a position before all earlier ones. None is ever used twice: a work in the
	 * heap keeps its old row, and a search that ends at that row would skip the other
	 * one.
	 */
	long previousPosition() {
		this.firstPosition = (this.firstPosition != null) ? this.firstPosition - 1 : -1;
		return this.firstPosition;
	}

	/**
	 * A work that restarts waits behind the others of its key. Endless works would
	 * otherwise keep the key's queue long, so that its backlog never moves.
	 */
	void restarted(WorkTable table, String id, Work work, Applied at) {
		String key = table.keyLimits.digestOf(work);
		if (key != null && (table.level() >= V0_0_8 || this.backlogs.containsKey(Backlog.name(work.method, key)))) {
			added(table, id, work, at);
		}
	}

	/** A work that has failed has given up its place, too. */
	void retried(WorkTable table, String id, Work work, Applied at) {
		if (table.level() >= V0_0_8) {
			added(table, id, work, at);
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

	/**
	 * Returns the works of all backlogs in their order. From level 8 on, a work gets a
	 * new position behind its key, although it is ahead of its method's backlog.
	 */
	List<String> emptyBacklogs(WorkTable table) {
		Map<Long, String> first = new TreeMap<>();
		Map<Long, String> others = new TreeMap<>();
		this.backlogs
			.forEach((name, backlog) -> ((table.level() >= V0_0_8 && Backlog.keyOf(name) != null) ? first : others)
				.putAll(backlog.take(table, ArchiveCommand.Admit.ALL, Integer.MAX_VALUE)));
		return Stream.concat(first.values().stream(), others.values().stream()).toList();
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
	public void evict(WorkTable table, Map<String, Long> revisions, Map<String, Fault> faults, Applied at) {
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
				evictOpen(table, id, work, faults.get(id), at);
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

	private void evictOpen(WorkTable table, String id, Work work, @Nullable Fault fault, Applied at) {
		table.dequeue(id, work);
		table.failed().remove(id);
		table.stuck().remove(id);
		table.drop(id);
		Backlog backlog = backlogOf(work);
		if (backlog != null) {
			backlog.present.remove(work.position);
			backlog.stored++;
		}
		else {
			this.resting.merge(work.method, new Resting(1, work.code), Resting::plus);
			count(table, id, work, fault, 1);
		}
		if (backlog == null || (table.level() >= V0_0_8 && work.next() != null)) {
			at.cancelLater(id);
		}
		if (work.deadline != null && (backlog == null || table.level() >= V0_0_8)) {
			at.cancelLater(Names.ofDeadline(work.key));
		}
	}

	private void count(WorkTable table, String id, Work work, @Nullable Fault fault, int change) {
		if (table.level() >= V0_0_8) {
			this.counts = (this.counts != null) ? this.counts : new TreeMap<>();
			this.counts.computeIfAbsent(work.method, (first) -> new RowCounts()).add(id, work, fault, change);
			this.counts.keySet().retainAll(this.resting.keySet());
		}
	}

	private @Nullable Backlog backlogOf(Work work) {
		return (work.position != null) ? this.backlogs.get(Backlog.nameOf(work)) : null;
	}

	/**
	 * Takes what a caller has found in the database, except for ids that are in the heap.
	 * @param seen the count of evictions before the caller's query
	 * @param absent ids without a row
	 * @return whether none of it was out of date, and the parents of its works are known
	 */
	boolean load(WorkTable table, long seen, List<StoredWork> found, Collection<String> absent, Applied at) {
		List<StoredWork> missing = found.stream().filter((row) -> !table.works().containsKey(row.id)).toList();
		List<String> unused = absent.stream().filter((id) -> !table.works().containsKey(id)).toList();
		if (missing.stream().anyMatch((row) -> isEvictedAfter(row.id, seen) || lacksParent(table, row.work, seen))
				|| unused.stream().anyMatch((id) -> isEvictedAfter(id, seen))) {
			return false;
		}
		found.forEach((row) -> table.finished.fill(row.id, row.work));
		missing.forEach((row) -> restore(table, row, at));
		unused.forEach((id) -> Optional.ofNullable(this.wanted).ifPresent((all) -> all.remove(id)));
		this.free.addAll(unused);
		while (this.free.size() > KEPT_FREE) {
			this.free.remove(this.free.iterator().next());
		}
		return true;
	}

	boolean isEvictedAfter(String id, long seen) {
		return seen < this.horizon || seen < this.evicted.getOrDefault(id, 0L);
	}

	/** The storage tool brings all rows, in any order. */
	private static boolean lacksParent(WorkTable table, Work work, long seen) {
		return !work.hasEnded() && work.parent != null && table.isInDatabase(work.parent.id())
				&& seen != Long.MAX_VALUE;
	}

	private void restore(WorkTable table, StoredWork row, Applied at) {
		String id = row.id;
		Work work = row.work;
		this.free.remove(id);
		table.restore(id, work);
		Set<Comeback> missed = (this.wanted != null) ? this.wanted.remove(id) : null;
		if (work.hasEnded()) {
			ends(work.state).add(work.since, -1);
			table.finished.restore(id);
			return;
		}
		row.addIncidentsTo(table);
		Backlog backlog = backlogOf(work);
		if (backlog != null) {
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
			count(table, id, work, row.fault, -1);
			if (table.level() < V0_0_8) {
				IdleEviction.setTimers(table, id, work, at);
			}
		}
		if (table.level() >= V0_0_8) {
			Comeback.complete(table, id, work, (missed != null) ? missed : Set.of(), at);
		}
	}

	/**
	 * The works of a method that are in the database, and in no backlog.
	 *
	 * @param code checksum of a class that would wait where each of them does, or zero
	 */
	public record Resting(int works, long code) {

		Resting plus(Resting other) {
			return new Resting(this.works + other.works, (this.code == other.code) ? this.code : 0);
		}

		@Nullable Resting minusOne() {
			return (this.works > 1) ? new Resting(this.works - 1, this.code) : null;
		}

	}

}
