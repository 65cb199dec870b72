package io.omnipaxos.core.model;

/**
 * Identifies a snapshot by the decided entries that it covers, {@code [base, index)}.
 * Snapshots with the same id cover the same entries, but may consist of different bytes
 * on different nodes.
 *
 * @param base index below which the log had been trimmed before the snapshot was taken
 * @param index first index after the snapshot
 */
public record SnapshotId(long base, long index) {

	public SnapshotId {
		if (base < 0 || index <= base) {
			throw new IllegalArgumentException("No snapshot covers [%s, %s)".formatted(base, index));
		}
	}

}
