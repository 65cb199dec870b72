package io.omnipaxos.node;

/**
 * Counters of one replica since its start. They never decrease.
 *
 * @param appended appends that were accepted
 * @param refused appends that were refused
 * @param decided entries decided
 * @param elections changes of leader
 * @param writes synced writes
 * @param writeNanos time spent in them, in nanoseconds
 * @param entriesWritten entries in them
 * @param received messages received from peers
 * @param inboxDropped messages dropped because the inbox was full
 * @param appendsTimed appends of this node that were timed: only one of the pending
 * appends at any moment
 * @param appendNanos time from their proposal to their decision, in nanoseconds
 */
public record ReplicaMetrics(long appended, long refused, long decided, long elections, long writes, long writeNanos,
		long entriesWritten, long received, long inboxDropped, long appendsTimed, long appendNanos) {

	/** Counters of a replica that has not started. */
	static final ReplicaMetrics NOTHING = new ReplicaMetrics(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

	/** Creates metrics without timed appends. */
	public ReplicaMetrics(long appended, long refused, long decided, long elections, long writes, long writeNanos,
			long entriesWritten, long received, long inboxDropped) {
		this(appended, refused, decided, elections, writes, writeNanos, entriesWritten, received, inboxDropped, 0, 0);
	}

}
