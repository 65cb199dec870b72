package io.omnipaxos.support.internal.shared;

import java.util.List;

import io.omnipaxos.core.model.Entry;

/**
 * Entries that were stored together. A reader may skip some, so a position is no index.
 *
 * @param position position in the log
 * @param previous position up to which the log was complete when it was written
 * @param mark random number that tells it from a batch of another history
 * @param entries entries as they were proposed
 */
public record Batch(long position, long previous, long mark, List<Entry> entries) {

	public Batch {
		entries = List.copyOf(entries);
	}

}
