package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;

/**
 * Collects the entries of a read: consecutive entries of a range, up to a size limit.
 */
public final class EntryGatherer {

	private final List<Entry> entries = new ArrayList<>();

	private final long from;

	private final long to;

	private final long maxBytes;

	private long bytes;

	private boolean full;

	/**
	 * Creates a gatherer.
	 * @param from first index to read
	 * @param to end of the range, exclusive
	 * @param maxBytes maximum size, which only the first entry may exceed
	 */
	public EntryGatherer(long from, long to, long maxBytes) {
		this.from = from;
		this.to = to;
		this.maxBytes = maxBytes;
		this.full = from >= to;
	}

	/** Returns the index of the next entry. */
	public long next() {
		return this.from + this.entries.size();
	}

	/** Returns whether no more entries are needed. */
	public boolean isFull() {
		return this.full;
	}

	/** Returns the remaining size. */
	public long room() {
		return this.maxBytes - this.bytes;
	}

	/**
	 * Adds an entry if it is the next one and fits.
	 * @return whether more entries may be added
	 */
	boolean offer(long index, Entry entry) {
		this.full = this.full || index != next() || (!this.entries.isEmpty() && entry.size() > room());
		if (!this.full) {
			this.entries.add(entry);
			this.bytes += entry.size();
			this.full = next() >= this.to || room() <= 0;
		}
		return !this.full;
	}

	/** Returns the collected entries. */
	public List<Entry> entries() {
		return List.copyOf(this.entries);
	}

}
