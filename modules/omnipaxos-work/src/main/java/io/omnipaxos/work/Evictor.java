package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.ArchiveCommand.Evict;
import io.omnipaxos.work.ArchiveCommand.UseTable;
import io.omnipaxos.work.Footprint.Stage;

/**
 * Moves works from the heap to the database. Its methods block, and are for one thread.
 */
final class Evictor {

	/** The console shows the causes of the sagas that were undone within this time. */
	private static final Duration RECENT = Duration.ofHours(1);

	private static final int MAX_UNDONE = 10_000;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final RowWriter writer;

	/** The revisions of works that have got no row, as they are too large, by id. */
	private final Map<String, Long> unwritable = new HashMap<>();

	private boolean behind;

	Evictor(Replicated<WorkTable> table, Setup setup) {
		this.table = table;
		this.setup = setup;
		this.writer = new RowWriter(table, setup);
	}

	/** Evicts some of the works that exceed their share, and returns whether any did. */
	boolean run(Shares shares) {
		long now = this.setup.clock.millis();
		this.behind = false;
		Plan plan = this.table.readLocal((works) -> plan(works, shares, now)).join();
		if (plan.finished().isEmpty() && plan.waiting().isEmpty()) {
			// Callers at the brake learn that what has come can stay.
			if (this.table
				.readLocal((works) -> works.archive != null
						&& Math.abs(works.heapBytes() - works.archive.bytesLeft) > shares.bytes() / 2)
				.join()) {
				this.table.submit(new Evict(Map.of(), false)).join();
			}
			return false;
		}
		Map<String, Long> revisions = writeWaiting(plan.waiting(), now + plan.retention().toMillis() / 2);
		this.writer.complete(List.copyOf(plan.finished().keySet()));
		revisions.putAll(plan.finished());
		// Rows that are still there after this entry are as durable as the entry.
		this.table.submit(new UseTable()).join();
		for (List<String> ids : Portions.of(List.copyOf(revisions.keySet()), Portions::bytesOf,
				this.setup.roomOfEntry())) {
			evict(ids, revisions, plan);
		}
		this.behind = plan.behind();
		return true;
	}

	/** Returns whether the last run has left works that exceed their share. */
	boolean isBehind() {
		return this.behind;
	}

	private Plan plan(WorkTable works, Shares shares, long now) {
		this.unwritable.entrySet()
			.removeIf((one) -> !works.works().containsKey(one.getKey()) || !isUnwritable(works, one.getKey()));
		Batch ended = finished(works, shares, now);
		Batch waiting = waiting(works, shares, now);
		Map<String, Long> finished = ended.ids.stream()
			.collect(Collectors.toMap((id) -> id, (id) -> works.work(id).revision()));
		return new Plan(finished,
				finished.keySet().stream().filter((id) -> works.work(id).stub).collect(Collectors.toSet()), waiting.ids,
				ended.isFull() || waiting.isFull(), works.finished.time());
	}

	private boolean isUnwritable(WorkTable works, String id) {
		Long revision = this.unwritable.get(id);
		return revision != null && revision == works.work(id).revision();
	}

	/** Begins at the share and goes below it, so that many leave together. */
	private Batch finished(WorkTable works, Shares shares, long now) {
		long bytes = works.footprint.of(Stage.FINISHED);
		long surplusBytes = (bytes > shares.bytes()) ? bytes - shares.bytes() * 3 / 4 : 0;
		Predicate<Work> explained = (work) -> Outcome.isUndone(work.state, work.outcome);
		long undone = Math.min(MAX_UNDONE, works.ended().stream().map(works::work).filter(explained).count());
		long count = works.ended().size() - undone;
		long surplus = (count > shares.works()) ? count - shares.works() * 3L / 4 : 0;
		long oldest = now - Math.min(RECENT.toMillis(), works.finished.time().toMillis());
		Batch batch = new Batch();
		for (Iterator<String> all = works.ended().iterator(); all.hasNext() && !batch.isFull();) {
			String id = all.next();
			Work work = works.work(id);
			boolean wanted = work.since < oldest || surplusBytes > 0
					|| (surplus > 0 && (undone == MAX_UNDONE || !explained.test(work)));
			if (wanted && !works.history().ends.has(id) && !isUnwritable(works, id)) {
				batch.add(id, work);
				surplus--;
				surplusBytes -= work.bytes;
			}
		}
		return batch;
	}

	/** The ends of backlogs go first, because they will be needed last. */
	private Batch waiting(WorkTable works, Shares shares, long now) {
		Batch batch = new Batch();
		if (works.archive == null || works.footprint.ofOpen() <= shares.bytes()) {
			return batch;
		}
		for (Backlog backlog : works.archive.backlogs.values()) {
			take(works, backlog.present.descendingMap().values(), (work) -> true, batch);
		}
		take(works, works.works().keySet(), (work) -> rests(work, shares, now), batch);
		return batch;
	}

	private void take(WorkTable works, Collection<String> ids, Predicate<Work> wanted, Batch batch) {
		for (Iterator<String> all = ids.iterator(); all.hasNext() && !batch.isFull();) {
			String id = all.next();
			Work work = works.work(id);
			if (wanted.test(work) && Archive.canEvict(works, id, work) && !isUnwritable(works, id)) {
				batch.add(id, work);
			}
		}
	}

	/** Callers may also start works faster than these settle. */
	private boolean rests(Work work, Shares shares, long now) {
		return work.state == WorkStatus.State.WAITING && work.position == null && !work.steps.isEmpty()
				&& (now - work.since >= shares.settling().toMillis()
						|| !this.setup.room().admission().isBelow(Levels.HALF))
				&& work.due() - now > 4 * shares.lookahead().toMillis();
	}

	/**
	 * The copies come from the latest state, so no work that they show as waiting had
	 * ended when the time for the deadline was taken.
	 */
	private Map<String, Long> writeWaiting(List<String> ids, long deadline) {
		Map<String, Long> revisions = new HashMap<>();
		Iterator<String> rest = ids.iterator();
		while (rest.hasNext()) {
			List<StoredWork> copies = this.table
				.read((works) -> RowWriter.copies(works, rest,
						(id) -> !works.work(id).hasEnded() && Archive.canEvict(works, id, works.work(id))))
				.join();
			this.writer.write(copies, deadline);
			copies.forEach((copy) -> revisions.put(copy.id, copy.work.revision()));
		}
		return revisions;
	}

	/** A stub has come from its row, which may have expired since. */
	private void evict(List<String> ids, Map<String, Long> revisions, Plan plan) {
		Map<String, Long> written = this.writer.revisions(ids);
		Map<String, Long> safe = new HashMap<>();
		for (String id : ids) {
			long revision = revisions.getOrDefault(id, 0L);
			boolean hasRow = plan.stubs().contains(id) || written.getOrDefault(id, Long.MIN_VALUE) == revision;
			(hasRow ? safe : this.unwritable).put(id, revision);
		}
		if (!safe.isEmpty()) {
			this.table.submit(new Evict(safe, plan.behind())).join();
		}
	}

	/** Gives the works another chance whose rows a fail-over may have lost. */
	void forgetUnwritable() {
		this.unwritable.clear();
	}

	/**
	 * What is to leave the heap.
	 *
	 * @param finished revisions by id
	 * @param stubs those of these ids whose values are only in their rows
	 */
	private record Plan(Map<String, Long> finished, Set<String> stubs, List<String> waiting, boolean behind,
			Duration retention) {
	}

	/** As many works as one run takes. */
	private static final class Batch {

		final List<String> ids = new ArrayList<>();

		private long bytes;

		void add(String id, Work work) {
			this.ids.add(id);
			this.bytes += work.bytes;
		}

		boolean isFull() {
			return this.ids.size() >= 4 * WorkflowTable.IDS_AT_ONCE || this.bytes >= 2 * RowWriter.BATCH_BYTES;
		}

	}

}
