package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.internal.archive.Lines.Member;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Evict;
import io.omnipaxos.work.internal.state.ArchiveCommand.EvictFailing;
import io.omnipaxos.work.internal.state.ArchiveCommand.TakeBack;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Footprint.Stage;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.RowCounts.Fault;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Diagnosis;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;

/**
 * Moves works from the heap to the database. Its methods block, and are for one thread.
 */
public final class Evictor {

	/** The console shows the causes of the sagas that were undone within this time. */
	private static final Duration RECENT = Duration.ofHours(1);

	private static final int MAX_UNDONE = 10_000;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final RowWriter writer;

	private final Refiller refiller;

	/** The revisions of works that have got no row, as they are too large, by id. */
	private final Map<String, Long> unwritable = new HashMap<>();

	private boolean behind;

	Evictor(Replicated<WorkTable> table, Setup setup, Lookups lookups, Refiller refiller) {
		this.table = table;
		this.setup = setup;
		this.writer = new RowWriter(table, setup, lookups);
		this.refiller = refiller;
	}

	/** Evicts some of the works that exceed their share, and returns whether any did. */
	boolean run(Shares shares) {
		long now = this.setup.clock.millis();
		this.behind = false;
		Plan plan = this.table.readLocal((works) -> plan(works, shares, now)).join();
		plan.takenBack().forEach((method, place) -> this.table.submit(new TakeBack(method, place)).join());
		if (plan.finished().isEmpty() && plan.open().isEmpty()) {
			if (plan.changed()) {
				// Callers at the brake learn that what has come can stay.
				this.table.submit(new Evict(Map.of(), false)).join();
			}
			return false;
		}
		Map<String, Written> rows = writeOpen(plan.open(), now + plan.retention().toMillis() / 2);
		this.writer.complete(List.copyOf(plan.finished().keySet()));
		plan.finished().forEach((id, revision) -> rows.put(id, new Written(id, revision, null, 0, null)));
		// Rows that are still there after this entry are as durable as the entry.
		this.table.submit(new UseTable()).join();
		Portions.of(List.copyOf(rows.values()), Written::bytes, this.setup.roomOfEntry())
			.forEach((part) -> evict(part, plan));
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
		Batch open = new Batch();
		Map<String, Long> takenBack = new TreeMap<>();
		for (Member member : shares.mayBeExceeded(works) ? new Lines(works, shares, now, 0).surplus()
				: List.<Member>of()) {
			String id = member.id();
			if (member.stage() == Lines.Stage.QUEUE) {
				takenBack.merge(member.method(), member.place(), Math::min);
			}
			boolean leaves = member.stage() == Lines.Stage.QUEUE || Archive.canEvict(works, id, works.work(id));
			if (leaves && !open.isFull() && !isUnwritable(works, id)) {
				open.add(id, works.work(id));
			}
		}
		Map<String, Long> finished = ended.ids.stream()
			.collect(Collectors.toMap((id) -> id, (id) -> works.work(id).revision()));
		return new Plan(finished,
				finished.keySet().stream().filter((id) -> works.work(id).stub).collect(Collectors.toSet()), open.ids,
				takenBack, ended.isFull() || open.isFull(),
				works.archive != null && Math.abs(works.heapBytes() - works.archive.bytesLeft) > shares.bytes() / 2,
				works.finished.time());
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

	/**
	 * The copies come from the latest state, so no work that they show as waiting had
	 * ended when the time for the deadline was taken.
	 */
	private Map<String, Written> writeOpen(List<String> ids, long deadline) {
		Map<String, Written> rows = new HashMap<>();
		Iterator<String> rest = ids.iterator();
		while (rest.hasNext()) {
			List<StoredWork> copies = this.table.read((works) -> copies(works, rest, this.setup.clock.millis())).join();
			this.writer.write(copies, deadline);
			copies.forEach((copy) -> rows.put(copy.id,
					new Written(copy.id, copy.work.revision(), copy.line, copy.place, copy.fault)));
		}
		return rows;
	}

	/** Copies the next works in progress that may leave. For the thread of a query. */
	public static List<StoredWork> copies(WorkTable works, Iterator<String> ids, long now) {
		List<StoredWork> copies = RowWriter.copies(works, ids,
				(id) -> !works.work(id).hasEnded() && Archive.canEvict(works, id, works.work(id)));
		copies.forEach((copy) -> copy.explain(Diagnosis.faultOf(new Reports(works, now), copy)));
		return copies;
	}

	/** A stub has come from its row, which may have expired since. */
	private void evict(List<Written> rows, Plan plan) {
		Map<String, Long> found = this.writer.revisions(rows.stream().map(Written::id).toList());
		Map<String, Long> safe = new HashMap<>();
		Map<String, Fault> faults = new HashMap<>();
		for (Written row : rows) {
			boolean hasRow = plan.stubs().contains(row.id())
					|| found.getOrDefault(row.id(), Long.MIN_VALUE) == row.revision();
			(hasRow ? safe : this.unwritable).put(row.id(), row.revision());
			faults.computeIfAbsent(row.id(), (id) -> row.fault());
		}
		if (!safe.isEmpty()) {
			Evict command = new Evict(safe, plan.behind());
			this.table.submit(faults.isEmpty() ? command : new EvictFailing(command, faults)).join();
		}
		rows.forEach(
				(row) -> Optional.ofNullable(row.line()).ifPresent((line) -> this.refiller.evicted(line, row.place())));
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
	 * @param takenBack by method, the place from which its queue goes back into its
	 * backlog
	 * @param changed whether the table has grown or shrunk much since the last eviction
	 */
	private record Plan(Map<String, Long> finished, Set<String> stubs, List<String> open, Map<String, Long> takenBack,
			boolean behind, boolean changed, Duration retention) {
	}

	/** What an eviction needs of a row. A finished work has no line. */
	private record Written(String id, long revision, @Nullable Line line, long place, @Nullable Fault fault) {

		long bytes() {
			return Portions.bytesOf(this.id) + ((this.fault != null) ? Portions.bytesOf(this.id + this.fault) : 0);
		}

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
