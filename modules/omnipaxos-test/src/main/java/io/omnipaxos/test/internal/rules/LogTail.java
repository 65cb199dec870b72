package io.omnipaxos.test.internal.rules;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;

/** Entries from some index to the end of a log, and their size. */
public final class LogTail {

	private final List<Entry> entries = new ArrayList<>();

	private long from;

	private long bytes;

	public long from() {
		return this.from;
	}

	public long end() {
		return this.from + this.entries.size();
	}

	public Entry at(long index) {
		return this.entries.get((int) (index - this.from));
	}

	public long bytesBeforeTheLast() {
		return this.entries.isEmpty() ? 0 : this.bytes - this.entries.get(this.entries.size() - 1).size();
	}

	/** Replaces the entries from {@code index} on, which may be before the first. */
	public void replace(long index, List<Entry> added) {
		forget((int) Math.max(0, index - this.from), this.entries.size());
		this.from = Math.min(this.from, index);
		this.entries.addAll(added);
		added.forEach((entry) -> this.bytes += entry.size());
	}

	public void dropBelow(long index) {
		if (index > this.from) {
			forget(0, (int) Math.min(this.entries.size(), index - this.from));
			this.from = index;
		}
	}

	private void forget(int start, int end) {
		List<Entry> gone = this.entries.subList(start, end);
		gone.forEach((entry) -> this.bytes -= entry.size());
		gone.clear();
	}

}
