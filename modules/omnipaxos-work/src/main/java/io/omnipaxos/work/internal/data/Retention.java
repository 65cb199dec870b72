package io.omnipaxos.work.internal.data;

/**
 * Which finished works a table keeps.
 *
 * @param millis for how long
 * @param works how many at most
 * @param bytes their largest {@code Footprint}
 */
public record Retention(long millis, int works, long bytes) {

	/** Returns one that leaves their size to the {@code FinishedShare}. */
	public static Retention of(long millis, int works) {
		return new Retention(millis, works, Long.MAX_VALUE);
	}

}
