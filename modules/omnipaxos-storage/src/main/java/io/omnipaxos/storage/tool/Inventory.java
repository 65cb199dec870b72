package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.storage.internal.backup.TableUse;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowTable;

/**
 * Only counts what it receives. Every source is read into one before it is copied, so
 * that damage is found before anything is changed.
 */
final class Inventory implements LogSink {

	private final List<LogStart> logs = new ArrayList<>();

	private final List<String> lines = new ArrayList<>();

	private final TableUse table = new TableUse();

	private final RowCensus rows = new RowCensus();

	private long bytes;

	private long next;

	static Inventory of(List<MergedLog> logs) {
		Inventory inventory = new Inventory();
		logs.forEach((log) -> log.writeTo(inventory));
		return inventory;
	}

	@Override
	public void begin(LogStart log) {
		this.logs.add(log);
		this.table.begin(log);
		this.next = log.index();
	}

	@Override
	public void snapshot(Payload piece) {
		this.bytes += piece.size();
		this.table.snapshot(piece);
	}

	@Override
	public void entries(List<Entry> entries) {
		this.bytes += Entry.sizeOf(entries);
		this.next += entries.size();
		this.table.entries(entries);
	}

	@Override
	public void workflows(List<WorkflowRow> more) {
		more.forEach(this.rows::add);
	}

	@Override
	public void end() {
		LogStart log = this.logs.get(this.logs.size() - 1);
		this.lines.add("Log %s: %s%s".formatted(log.name(), range(log.index(), this.next),
				(log.snapshot() != null) ? ", and a snapshot of those before" : ""));
		if (log.name().equals(WorkflowTable.LOG) && !this.rows.isEmpty()) {
			this.lines.add(this.rows.describe());
		}
	}

	/** Describes the entries from an index to another, which is excluded. */
	static String range(long from, long to) {
		return "%s %s from index %s".formatted(to - from, (to - from == 1) ? "entry" : "entries", from);
	}

	/** Returns whether workflows may have left the heap, and only have their rows. */
	boolean usesTable() {
		return this.table.isUsed();
	}

	/** Returns whether workflows have left the heap. */
	boolean hasEvicted() {
		return this.table.hasEvicted();
	}

	RowCensus rows() {
		return this.rows;
	}

	/** Tells what a target without the table of workflows gets. */
	void tellWhatReturns(PrintStream out) {
		if (!this.rows.isEmpty()) {
			out.println(usesTable() ? this.rows.describeReturn()
					: "All workflows are in the log. Their history in omnipaxos_workflow is left out");
		}
	}

	/** Returns the size of all logs, in a target without the table of workflows. */
	long bytes() {
		return this.bytes + (usesTable() ? this.rows.returningCharacters() : 0);
	}

	/** Returns the names of the logs that a node with an empty storage can't fetch. */
	List<String> trimmed() {
		return this.logs.stream().filter(LogStart::isTrimmed).map(LogStart::name).toList();
	}

	/** Returns a line for each log. */
	List<String> lines() {
		return List.copyOf(this.lines);
	}

}
