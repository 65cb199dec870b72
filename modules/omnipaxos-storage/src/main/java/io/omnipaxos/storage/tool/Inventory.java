package io.omnipaxos.storage.tool;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.internal.copy.LogSink;
import io.omnipaxos.core.internal.copy.LogStart;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;

/**
 * Only counts what it receives. Every source is read into one before it is copied, so
 * that damage is found before anything is changed.
 */
final class Inventory implements LogSink {

	private final List<LogStart> logs = new ArrayList<>();

	private final List<String> lines = new ArrayList<>();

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
		this.next = log.index();
	}

	@Override
	public void snapshot(Payload piece) {
		this.bytes += piece.size();
	}

	@Override
	public void entries(List<Entry> entries) {
		this.bytes += Entry.sizeOf(entries);
		this.next += entries.size();
	}

	@Override
	public void end() {
		LogStart log = this.logs.get(this.logs.size() - 1);
		this.lines.add("Log %s: entries %s to %s%s".formatted(log.name(), log.index(), this.next,
				(log.snapshot() != null) ? ", and a snapshot of those before" : ""));
	}

	/** Returns the size of all logs. */
	long bytes() {
		return this.bytes;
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
