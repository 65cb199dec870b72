package io.omnipaxos.work;

import java.util.List;
import java.util.Map;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.Archive.Resting;
import org.jspecify.annotations.Nullable;

/**
 * What moves works between the heap and the database. The storage tool writes
 * {@link Load} and {@link LeaveTable}, too.
 */
sealed interface ArchiveCommand<R extends @Nullable Object> extends WorkCommand<R> {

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
			if (table.archive != null) {
				table.archive.evict(table, this.revisions, at);
				table.archive.behindAt = this.behind ? at.time().toEpochMilli() : 0;
				table.archive.turnsOfWriter++;
				table.archive.bytesLeft = this.behind ? table.archive.bytesLeft : table.heapBytes();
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
	 * Runs the first works of a backlog, and closes one that is empty. It does nothing
	 * after an eviction that the sender has not seen, because it could skip a work then.
	 * Answers how many works have turned out to have no row.
	 *
	 * @param method the {@linkplain Backlog#name name} of the backlog
	 * @param seen the count of evictions before the query for the rows
	 * @param until the position up to which the sender has loaded all rows
	 */
	record Admit(String method, long seen, long until, int most) implements ArchiveCommand<Integer> {

		static final long ALL = Long.MAX_VALUE;

		@Override
		public Integer applyTo(WorkTable table, Applied at) {
			Archive archive = table.archive;
			Backlog backlog = (archive != null) ? archive.backlogs.get(this.method) : null;
			if (archive == null || backlog == null || archive.evictions() != this.seen) {
				return 0;
			}
			backlog.take(table, this.until, this.most).forEach((position, id) -> {
				if (Backlog.keyOf(this.method) == null) {
					archive.queueBehindKey(table, id, position);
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

	/** The {@link ReleaseCheck} has seen the rows of a method that are resting. */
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
				table.reassign(archive.backlogs.values()
					.stream()
					.flatMap((backlog) -> backlog.take(table, Admit.ALL, Integer.MAX_VALUE).entrySet().stream())
					.sorted(Map.Entry.comparingByKey())
					.map(Map.Entry::getValue)
					.toList(), at);
				table.finished.limitAgain(at);
			}
			return null;
		}

	}

}
