package io.omnipaxos.core;

import io.omnipaxos.core.model.Entry;

/**
 * Limits on everything in a replica that could grow. All sizes are in bytes; entries are
 * counted by {@link Entry#size()}.
 *
 * @param maxEntryBytes size of the largest entry that may be appended
 * @param maxPendingBytes size of this node's own proposals that are not decided yet
 * @param maxUndecidedBytes size of undecided entries above which a leader admits no more
 * @param maxPieceBytes size of the entries or snapshot bytes in one message, unless they
 * have to be sent in one piece
 * @param windowBytes size of the entries in flight to one follower
 * @param maxCachedBytes size of the decided entries kept in memory for followers that are
 * slightly behind; at most 8,192 entries
 */
public record Limits(int maxEntryBytes, long maxPendingBytes, long maxUndecidedBytes, int maxPieceBytes,
		long windowBytes, long maxCachedBytes) {

	/**
	 * 1 MiB per entry, 512 KiB per piece, 16 MiB pending, undecided and cached, 8 MiB in
	 * flight. The pending limit is about what is decided in a few seconds: more would
	 * only wait longer. Pieces of 512 KiB are nearly as fast as pieces of 1 MiB, and
	 * delay the messages behind them half as long.
	 */
	public static final Limits DEFAULT = new Limits(1 << 20, 16L << 20, 16L << 20, 1 << 19, 8L << 20, 16L << 20);

	public Limits {
		check("entry", maxEntryBytes);
		check("pending", maxPendingBytes);
		check("undecided", maxUndecidedBytes);
		check("piece", maxPieceBytes);
		check("window", windowBytes);
		if (maxCachedBytes < 0) {
			throw new IllegalArgumentException("The limit of cached bytes must not be negative");
		}
	}

	private static void check(String what, long bytes) {
		if (bytes < 1) {
			throw new IllegalArgumentException("The limit of %s bytes must be positive, not %s".formatted(what, bytes));
		}
	}

	/**
	 * Returns the largest size of entries that one message can carry: a piece, the
	 * undecided suffix, and one more entry.
	 */
	public long maxMessageBytes() {
		return Math.addExact(Math.addExact(this.maxPieceBytes, this.maxUndecidedBytes),
				2 * ((long) this.maxEntryBytes + Entry.OVERHEAD));
	}

}
