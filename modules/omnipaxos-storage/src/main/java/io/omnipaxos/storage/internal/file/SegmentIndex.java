package io.omnipaxos.storage.internal.file;

/**
 * Index of the entries in a segment, updated with each record that is written or read.
 * For one thread.
 */
final class SegmentIndex {

	/** Distance between waypoints, unless entries were replaced. */
	private static final int STRETCH = 64 * 1024;

	private static final long NOWHERE = -1;

	private Waypoints waypoints = Waypoints.NONE;

	private long begin;

	/** Index after the last entry, if the next one can follow without a waypoint. */
	private long end = NOWHERE;

	private long lastWaypoint;

	/**
	 * Creates the index of a segment without records.
	 * @param begin length of the log so far, or {@link Long#MAX_VALUE} to use that of the
	 * first record
	 */
	SegmentIndex(long begin) {
		this.begin = begin;
	}

	/**
	 * Adds a record.
	 * @param position position of the record
	 * @param first index of its first entry
	 * @param count number of its entries, which replace those at {@code first} and later;
	 * zero if the log was truncated at {@code first}
	 */
	void add(long position, long first, long count) {
		this.begin = Math.min(this.begin, first);
		this.waypoints = this.waypoints.before(first);
		if (first != this.end) {
			this.end = NOWHERE;
		}
		if (count > 0) {
			if (this.end == NOWHERE || position - this.lastWaypoint >= STRETCH) {
				this.waypoints = this.waypoints.with(first, position);
				this.lastWaypoint = position;
			}
			this.end = first + count;
		}
	}

	/** Adds a record that was read. */
	void add(StoredRecord record) {
		long count = 0;
		for (int block = 0; block < record.blocks(); block++) {
			count += record.count(block);
		}
		add(record.position(), record.first(0), count);
	}

	/** Returns the first index whose entry is not in an earlier segment. */
	long begin() {
		return this.begin;
	}

	Waypoints waypoints() {
		return this.waypoints;
	}

}
