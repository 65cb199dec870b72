package io.omnipaxos.work.internal.state;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.state.Archive.Resting;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.node.internal.release.Release.V0_0_8;

/**
 * What moves works between the heap and the database. The storage tool writes
 * {@link Load} and {@link LeaveTable}, too.
 */
public sealed interface ArchiveCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/**
	 * From now on, works get revisions, and finished ones only leave by an eviction. A
	 * repetition changes nothing, but a fail-over of the database can't lose earlier rows
	 * without losing this entry.
	 */
	record UseTable() implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.archive == null) {
				table.archive = new Archive();
				table.old = Math.min(table.old, 0);
			}
			return null;
		}

	}

	/**
	 * Removes works from the heap, unless they have changed.
	 *
	 * @param revisions those of their committed rows, by id
	 * @param behind whether more are waiting to leave than the sender has taken
	 */
	record Evict(Map<String, Long> revisions, boolean behind) implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			return new EvictFailing(this, Map.of()).applyTo(table, at);
		}

	}

	/**
	 * The same for works of which some fail. Needs format level 8.
	 *
	 * @param faults those in their rows, by id
	 */
	record EvictFailing(Evict works, Map<String, RowCounts.Fault> faults) implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.archive != null) {
				table.archive.evict(table, this.works.revisions(), this.faults, at);
				table.archive.turnsOfWriter++;
				table.archive.bytesLeft = this.works.behind() ? table.archive.bytesLeft : table.heapBytes();
			}
			return null;
		}

	}

	/**
	 * Brings works back, and tells that other ids have none. Answers false, and changes
	 * nothing, if one of them may have been evicted after the query.
	 *
	 * @param seen the count of evictions before the query
	 */
	record Load(long seen, List<StoredWork.Columns> rows, List<String> absent) implements ArchiveCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			return table.archive == null || table.archive.load(table, this.seen,
					this.rows.stream().map(StoredWork::read).toList(), this.absent, at);
		}

	}

	/** Further works of a method wait in a {@link Backlog}. */
	record OpenBacklog(String method) implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.archive != null) {
				table.archive.backlogs.putIfAbsent(this.method, Backlog.after(table.archive.nextPosition(table, at)));
			}
			return null;
		}

	}

	/**
	 * Takes the new works at the end of a method's queue back into its backlog, from
	 * which they can leave the heap without being overtaken. Needs format level 8.
	 *
	 * @param place the first {@linkplain Work#place place} that is taken back
	 */
	record TakeBack(String method, long place) implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			List<String> ids = table.queues(this.method::equals)
				.flatMap(MethodQueue::ids)
				.filter((id) -> Backlog.mayTakeBack(table, id, table.work(id)) && placeOf(table, id) >= this.place)
				.sorted(Comparator.comparingLong((id) -> -placeOf(table, id)))
				.toList();
			Archive archive = table.archive;
			if (archive != null && !ids.isEmpty()) {
				Backlog backlog = archive.backlogs.computeIfAbsent(this.method, (first) -> new Backlog());
				ids.forEach((id) -> backlog.takeBack(table, id, archive.previousPosition(), at));
			}
			return null;
		}

		private static long placeOf(WorkTable table, String id) {
			return Objects.requireNonNull(table.work(id).place);
		}

	}

	/**
	 * Runs the first works of a backlog, and closes one that is empty. It does nothing
	 * after an eviction that the sender has not seen, because it could skip a work then.
	 * Answers how many works have turned out to have no row.
	 *
	 * @param method the {@linkplain Backlog#name name} of the backlog
	 * @param seen the count of evictions before the query for the rows
	 * @param until the position up to which the sender has loaded all rows
	 */
	record Admit(String method, long seen, long until, int most) implements ArchiveCommand<Integer> {

		public static final long ALL = Long.MAX_VALUE;

		@Override
		public Integer applyTo(WorkTable table, Applied at) {
			Archive archive = table.archive;
			Backlog backlog = (archive != null) ? archive.backlogs.get(this.method) : null;
			if (archive == null || backlog == null || archive.evictions() != this.seen) {
				return 0;
			}
			backlog.take(table, this.until, this.most).forEach((position, id) -> {
				if (Backlog.keyOf(this.method) == null) {
					// Works that were taken back have lower positions than earlier ones.
					archive.queueBehindKey(table, id,
							(table.level() >= V0_0_8) ? archive.nextPosition(table, at) : position);
				}
				table.run(id, table.work(id), at);
			});
			int lost = (this.until == ALL) ? backlog.stored : 0;
			backlog.stored -= lost;
			if (backlog.isEmpty()) {
				archive.backlogs.remove(this.method);
			}
			return lost;
		}

	}

	/** The {@code ReleaseCheck} has seen the rows of a method that are resting. */
	record Checked(String method, long code) implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.archive != null) {
				table.archive.resting.computeIfPresent(this.method,
						(same, before) -> new Resting(before.works(), this.code));
			}
			return null;
		}

	}

	/** The log moves to another mode, after all rows that it keeps were loaded. */
	record LeaveTable() implements ArchiveCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Archive archive = table.archive;
			if (archive != null) {
				table.archive = null;
				table.reassign(archive.emptyBacklogs(table), at);
				table.finished.limitAgain(at);
			}
			return null;
		}

	}

}
