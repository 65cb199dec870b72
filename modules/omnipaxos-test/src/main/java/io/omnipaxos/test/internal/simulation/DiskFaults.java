package io.omnipaxos.test.internal.simulation;

/**
 * Speed of a disk.
 *
 * @param slow share of writes that take time, 0 to 1; the others are immediate
 * @param maxDelay longest duration of a write, in units of time
 */
public record DiskFaults(double slow, int maxDelay) {

	/** All writes are immediate. */
	public static final DiskFaults NONE = new DiskFaults(0, 1);

	public DiskFaults {
		if (maxDelay < 1) {
			throw new IllegalArgumentException("A slow write takes at least one unit of time, not " + maxDelay);
		}
	}

}
