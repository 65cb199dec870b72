package io.omnipaxos.storage.internal.file;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.storage.internal.file.RecordFormat.Kind;
import io.omnipaxos.storage.internal.format.EntryBlock;

/**
 * A record to be written.
 *
 * @param kind kind of record
 * @param table pairs of numbers
 * @param state state of the log
 * @param blocks blocks of entries
 */
record RecordDraft(Kind kind, long[] table, byte[] state, List<byte[]> blocks) {

	/**
	 * Returns the record for a write.
	 * @param length length of the log after the write
	 */
	static RecordDraft write(byte[] state, long length, List<EntryBlock> entries) {
		if (entries.isEmpty()) {
			return new RecordDraft(Kind.WRITE, new long[] { length, 0 }, state, List.of());
		}
		long[] table = new long[2 * entries.size()];
		List<byte[]> blocks = new ArrayList<>(entries.size());
		for (EntryBlock block : entries) {
			int pair = 2 * blocks.size();
			table[pair] = block.first();
			table[pair + 1] = ((block.end() - block.first()) << Integer.SIZE) | block.bytes().length;
			blocks.add(block.bytes());
		}
		return new RecordDraft(Kind.WRITE, table, state, blocks);
	}

	/** Returns the record that ends a segment. */
	static RecordDraft seal(byte[] state, SegmentIndex index) {
		Waypoints waypoints = index.waypoints();
		long[] table = new long[2 + 2 * waypoints.count()];
		table[0] = index.begin();
		for (int point = 0; point < waypoints.count(); point++) {
			table[2 + 2 * point] = waypoints.index(point);
			table[3 + 2 * point] = waypoints.position(point);
		}
		return new RecordDraft(Kind.SEAL, table, state, List.of());
	}

	/** Returns the length of the record. */
	int length() {
		long length = RecordFormat.FIXED_BYTES + (long) Long.BYTES * this.table.length + this.state.length;
		for (byte[] block : this.blocks) {
			length += block.length;
		}
		return Math.toIntExact((length + 7) / 8 * 8 + RecordFormat.TAIL_BYTES);
	}

}
