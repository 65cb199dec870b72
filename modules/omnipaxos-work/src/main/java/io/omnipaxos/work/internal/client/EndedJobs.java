package io.omnipaxos.work.internal.client;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

import io.omnipaxos.work.internal.base.JobIds;

/**
 * The generated ids of the latest works whose end this node has seen. The table may
 * forget them within seconds, while the rows of their starts are still there to be passed
 * on again. It keeps digests, which take one megabyte at most. Thread-safe.
 */
public final class EndedJobs {

	/** At least so many are kept. */
	static final int KEPT = 1 << 15;

	private static final long[] NONE = { 0 };

	/** A hash table that is at most half full, in which zero marks a free slot. */
	private long[] newer = NONE;

	private long[] older = NONE;

	private int free;

	public synchronized void add(String id) {
		if (!JobIds.isGenerated(id)) {
			return;
		}
		if (this.free == 0) {
			this.older = this.newer;
			this.newer = new long[2 * KEPT];
			this.free = KEPT;
		}
		long digest = digestOf(id);
		this.newer[slot(this.newer, digest)] = digest;
		this.free--;
	}

	synchronized boolean contains(String id) {
		long digest = digestOf(id);
		return this.newer[slot(this.newer, digest)] == digest || this.older[slot(this.older, digest)] == digest;
	}

	/** Returns the slot that has a digest, or the free one where it belongs. */
	private static int slot(long[] table, long digest) {
		int slot = Math.floorMod(digest, table.length);
		while (table[slot] != 0 && table[slot] != digest) {
			slot = (slot + 1) % table.length;
		}
		return slot;
	}

	/** It is never zero, because it has the bits of the UUID's variant. */
	private static long digestOf(String id) {
		return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
	}

}
