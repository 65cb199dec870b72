package io.omnipaxos.work.internal.view;

import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.ReadyQueues;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/** Lets a query that was written for the heap run on a row. */
public final class RowReports {

	private RowReports() {
	}

	/**
	 * Returns the reports on a table that has only the work of a row, or none, and what
	 * that work waits for in the real one. For the thread of a query.
	 */
	public static Reports on(Reports real, @Nullable StoredWork row) {
		WorkTable table = real.table();
		WorkTable scratch = new WorkTable();
		scratch.archive = new Archive();
		scratch.retention = table.retention;
		scratch.workers().putAll(table.workers());
		scratch.gates().putAll(table.gates());
		scratch.queues = new ReadyQueues();
		if (row != null) {
			row.addTo(scratch);
			scratch.keyLimits.share(table.keyLimits, row.work.method);
			if (table.awaitingRoom.contains(row.id)) {
				scratch.awaitingRoom.add(row.id, Levels.FIRST_STEP);
			}
		}
		return new Reports(scratch, real.now(), real.coming());
	}

}
