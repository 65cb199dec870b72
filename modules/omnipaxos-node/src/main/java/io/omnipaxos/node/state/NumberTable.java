package io.omnipaxos.node.state;

import java.util.function.IntPredicate;

/**
 * Finds numbers by the hash codes of their objects, in a single array. Each element
 * contains both: the code in the upper half, the number in the lower one.
 */
final class NumberTable {

	private static final int FIRST_LENGTH = 64;

	private long[] places = new long[FIRST_LENGTH];

	private int size;

	/**
	 * Returns the matching number with a hash code, or -1.
	 * @param hash hash code, which is not zero
	 */
	int find(int hash, IntPredicate isRight) {
		for (int at = home(hash); this.places[at] != 0; at = next(at)) {
			int number = (int) this.places[at];
			if (hashAt(at) == hash && isRight.test(number)) {
				return number;
			}
		}
		return -1;
	}

	void add(int hash, int number) {
		if (2 * ++this.size > this.places.length) {
			grow();
		}
		put(((long) hash << Integer.SIZE) | number);
	}

	private void grow() {
		long[] before = this.places;
		this.places = new long[2 * before.length];
		for (long place : before) {
			if (place != 0) {
				put(place);
			}
		}
	}

	private void put(long place) {
		int at = home((int) (place >>> Integer.SIZE));
		while (this.places[at] != 0) {
			at = next(at);
		}
		this.places[at] = place;
	}

	/** Removes an existing number. */
	void remove(int hash, int number) {
		long place = ((long) hash << Integer.SIZE) | number;
		int gap = home(hash);
		while (this.places[gap] != place) {
			gap = next(gap);
		}
		// The following elements move up, unless that would be before their first
		// position.
		for (int at = next(gap); this.places[at] != 0; at = next(at)) {
			if (distance(home(hashAt(at)), at) >= distance(gap, at)) {
				this.places[gap] = this.places[at];
				gap = at;
			}
		}
		this.places[gap] = 0;
		this.size--;
	}

	private int hashAt(int at) {
		return (int) (this.places[at] >>> Integer.SIZE);
	}

	private int home(int hash) {
		return hash & (this.places.length - 1);
	}

	private int next(int at) {
		return (at + 1) & (this.places.length - 1);
	}

	private int distance(int from, int to) {
		return (to - from) & (this.places.length - 1);
	}

}
