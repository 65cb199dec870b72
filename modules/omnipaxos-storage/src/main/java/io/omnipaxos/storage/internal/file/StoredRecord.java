package io.omnipaxos.storage.internal.file;

import io.omnipaxos.storage.internal.file.RecordFormat.Kind;

/**
 * A record in a segment, without the entries.
 *
 * @param position position of the record
 * @param length length of the record
 * @param kind kind of record
 * @param table pairs of numbers
 * @param stateLength length of the log's state, which follows the table
 */
record StoredRecord(long position, int length, Kind kind, long[] table, int stateLength) {

	/** Returns the position after the record. */
	long end() {
		return this.position + this.length;
	}

	/** Returns the position of the log's state. */
	long statePosition() {
		return this.position + RecordFormat.FIXED_BYTES + (long) Long.BYTES * this.table.length;
	}

	/** Returns the number of blocks. A single block may be empty. */
	int blocks() {
		return (this.kind == Kind.WRITE) ? this.table.length / 2 : 0;
	}

	/** Returns the index of a block's first entry. */
	long first(int block) {
		return this.table[2 * block];
	}

	/** Returns the number of entries in a block. */
	long count(int block) {
		return this.table[2 * block + 1] >>> Integer.SIZE;
	}

	/** Returns the size of a block in bytes. */
	int size(int block) {
		return (int) this.table[2 * block + 1];
	}

	/** Returns the position of a block. */
	long blockPosition(int block) {
		long at = statePosition() + this.stateLength;
		for (int before = 0; before < block; before++) {
			at += size(before);
		}
		return at;
	}

}
