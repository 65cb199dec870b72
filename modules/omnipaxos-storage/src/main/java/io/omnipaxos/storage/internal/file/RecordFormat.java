package io.omnipaxos.storage.internal.file;

import java.nio.ByteBuffer;

/**
 * Layout of a record: a head, a table of pairs, the state of the log, blocks of entries,
 * and a tail. All lengths are multiples of eight bytes, so that neither the head nor the
 * tail can be split between two sectors.
 */
final class RecordFormat {

	/** Length of the record, and its checksum. */
	static final int HEAD_BYTES = 8;

	/**
	 * Head, kind, length of the state, number of pairs in the table, and four unused
	 * bytes.
	 */
	static final int FIXED_BYTES = 24;

	static final int PAIR_BYTES = 16;

	/** Checksum of everything before it, and the length again, which is never zero. */
	static final int TAIL_BYTES = 8;

	static final int LEAST_BYTES = FIXED_BYTES + TAIL_BYTES;

	private RecordFormat() {
	}

	static int headCheck(Crc crc, long salt, long position, int length) {
		return crc.begin(salt, position).add(length).value();
	}

	/** Returns the length in a valid head, or zero if the head is not valid. */
	static int lengthAt(ByteBuffer head, Crc crc, long salt, long position) {
		if (head.remaining() < HEAD_BYTES) {
			return 0;
		}
		int length = head.getInt(0);
		boolean valid = length >= LEAST_BYTES && length % 8 == 0
				&& head.getInt(4) == headCheck(crc, salt, position, length);
		return valid ? length : 0;
	}

	/** Kind of a record. */
	enum Kind {

		/**
		 * A write. The table has a pair for each block of entries: its first index, and
		 * the number of its entries and bytes. Without entries it has one pair: the
		 * length of the log, and zero.
		 */
		WRITE,

		/**
		 * The end of a segment. The first pair is its own: the first index for which it
		 * is read, and zero. The waypoints follow.
		 */
		SEAL

	}

}
