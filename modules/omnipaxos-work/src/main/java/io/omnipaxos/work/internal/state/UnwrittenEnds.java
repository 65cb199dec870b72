package io.omnipaxos.work.internal.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The works that have ended last, with the arguments and steps that the state has
 * dropped, until their rows are written. Every node keeps them for a while, because it
 * may have to take over. For the thread of the state.
 */
public final class UnwrittenEnds {

	private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 24;

	/** By id, the oldest first. */
	private final Map<String, End> ends = new LinkedHashMap<>();

	private long bytes;

	private long spareBytes;

	private boolean wanted = true;

	/** Whether a work may have ended that has no row, and is not among these. */
	private boolean incomplete = true;

	boolean isWanted() {
		return this.wanted;
	}

	public boolean has(String id) {
		return this.ends.containsKey(id);
	}

	/** The writer may keep so many bytes more, as no other node makes up for its loss. */
	public void spare(long more) {
		this.spareBytes = more;
	}

	/** Keeps none from now on, because this node has no table. */
	public void refuse() {
		this.wanted = false;
		dropBefore(Long.MAX_VALUE);
	}

	void add(StoredWork work, long size) {
		if (this.wanted) {
			End replaced = this.ends.remove(work.id);
			this.ends.put(work.id, new End(work, size));
			this.bytes += size - ((replaced != null) ? replaced.bytes() : 0);
			dropBefore(Long.MIN_VALUE);
		}
	}

	/** Drops those that ended before a time, and the oldest that don't fit. */
	public void dropBefore(long time) {
		Iterator<End> oldest = this.ends.values().iterator();
		while (oldest.hasNext()) {
			End end = oldest.next();
			if (end.work().work.since >= time && (this.bytes <= MAX_BYTES + this.spareBytes || !oldest.hasNext())) {
				return;
			}
			oldest.remove();
			this.bytes -= end.bytes();
			this.incomplete = true;
		}
	}

	/**
	 * Returns the oldest ones, which stay until they are {@linkplain #written written}.
	 */
	public List<StoredWork> oldest(long mostBytes) {
		List<StoredWork> works = new ArrayList<>();
		long taken = 0;
		for (Iterator<End> all = this.ends.values().iterator(); all.hasNext() && taken < mostBytes;) {
			End end = all.next();
			works.add(end.work());
			taken += end.bytes();
		}
		return works;
	}

	public void written(List<StoredWork> works) {
		for (StoredWork work : works) {
			End end = this.ends.get(work.id);
			if (end != null && end.work().equals(work)) {
				this.ends.remove(work.id);
				this.bytes -= end.bytes();
			}
		}
	}

	/** Returns whether rows may be missing that the last call has not reported. */
	public boolean takeIncomplete() {
		boolean was = this.incomplete;
		this.incomplete = false;
		return was;
	}

	private record End(StoredWork work, long bytes) {
	}

}
