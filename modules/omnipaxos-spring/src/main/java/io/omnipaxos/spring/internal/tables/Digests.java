package io.omnipaxos.spring.internal.tables;

import java.util.Map;

/**
 * The content of a projection's tables on one node.
 *
 * @param index index before which the tables have all events, and from which they have
 * none
 * @param snapshot index of the snapshot from which they were filled, zero if they owe no
 * row to one, or {@link #UNKNOWN}
 * @param tables digest of the rows, by the name of the table
 */
public record Digests(long index, long snapshot, Map<String, Long> tables) {

	/** The tables may have been filled from any snapshot, or lack their first events. */
	public static final long UNKNOWN = Long.MAX_VALUE;

}
