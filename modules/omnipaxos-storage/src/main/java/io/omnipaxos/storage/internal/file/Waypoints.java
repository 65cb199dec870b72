package io.omnipaxos.storage.internal.file;

import java.util.Arrays;

/**
 * Positions at which reads of a segment can start: for some indexes, the position of the
 * record with the entry. Between two waypoints, entries are consecutive. Immutable.
 */
final class Waypoints {

	static final Waypoints NONE = new Waypoints(new long[0]);

	/** Alternating indexes and positions. */
	private final long[] pairs;

	private Waypoints(long[] pairs) {
		this.pairs = pairs;
	}

	static Waypoints of(long[] pairs) {
		return new Waypoints(pairs);
	}

	int count() {
		return this.pairs.length / 2;
	}

	long index(int point) {
		return this.pairs[2 * point];
	}

	long position(int point) {
		return this.pairs[2 * point + 1];
	}

	/** Returns these waypoints and another one at the end. */
	Waypoints with(long index, long position) {
		long[] more = Arrays.copyOf(this.pairs, this.pairs.length + 2);
		more[this.pairs.length] = index;
		more[this.pairs.length + 1] = position;
		return new Waypoints(more);
	}

	/** Returns the waypoints below an index. */
	Waypoints before(long index) {
		int kept = find(index - 1) + 1;
		return (kept == count()) ? this : new Waypoints(Arrays.copyOf(this.pairs, 2 * kept));
	}

	/** Returns the last waypoint at or below an index, or -1. */
	int find(long index) {
		int low = 0;
		int high = count();
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (index(middle) <= index) {
				low = middle + 1;
			}
			else {
				high = middle;
			}
		}
		return low - 1;
	}

}
