package io.omnipaxos.support.internal.shared;

import java.util.List;

/**
 * The stored batches of a log from the first position of an anchor on. There is a gap
 * where an append has not committed yet, or has failed.
 *
 * @param batches batches by position; those up to the anchor's position have no entries
 * @param more whether later batches may have been left out
 */
public record Page(List<Batch> batches, boolean more) {

	public Page {
		batches = List.copyOf(batches);
	}

}
