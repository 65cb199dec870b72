package io.omnipaxos.work;

/**
 * Which finished works a table keeps.
 *
 * @param millis for how long
 * @param works how many at most
 * @param bytes their largest {@link Footprint}
 */
record Retention(long millis, int works, long bytes) {

	/** Returns one that leaves their size to the {@link FinishedShare}. */
	static Retention of(long millis, int works) {
		return new Retention(millis, works, Long.MAX_VALUE);
	}

}
