package io.omnipaxos.work;

import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.support.internal.shared.WorkflowRow;
import org.jspecify.annotations.Nullable;

/**
 * Lets a query that was written for the heap run on a row: it gets a table with only that
 * work. Immutable.
 *
 * @param paused the methods that are paused
 */
record RowReports(long now, @Nullable Retention retention, Set<String> paused) {

	/** Takes what such queries need of the real table. For the thread of a query. */
	static RowReports of(Reports reports) {
		WorkTable table = reports.table();
		return new RowReports(reports.now(), table.retention,
				table.gates().keySet().stream().filter(table::isPaused).collect(Collectors.toSet()));
	}

	/** Returns the reports on a row, or on no work. */
	Reports on(@Nullable WorkflowRow row) {
		WorkTable scratch = new WorkTable();
		scratch.archive = new Archive();
		scratch.retention = this.retention;
		this.paused.forEach((method) -> scratch.gates().computeIfAbsent(method, (first) -> new Gate()).paused = true);
		if (row != null) {
			StoredWork.read(row).addTo(scratch);
		}
		return new Reports(scratch, this.now);
	}

}
