package io.omnipaxos.storage.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

import io.omnipaxos.storage.internal.file.RecordFormat.Kind;
import org.jspecify.annotations.Nullable;

/** Reads the records of a segment. For one thread. */
final class SegmentReader implements Closeable {

	private static final int PIECE = 64 * 1024;

	private final FileWindow window;

	private final long salt;

	private final Crc crc = new Crc();

	/**
	 * Opens a segment.
	 * @param file path of the file
	 * @param salt its salt
	 */
	SegmentReader(Path file, long salt) throws IOException {
		this.window = new FileWindow(file);
		this.salt = salt;
	}

	FileWindow window() {
		return this.window;
	}

	/** Returns the length in a record's head, or zero if there is no valid head. */
	int lengthAt(long position) throws IOException {
		return RecordFormat.lengthAt(this.window.at(position, RecordFormat.HEAD_BYTES), this.crc, this.salt, position);
	}

	/** Returns the record at a position if it is complete and valid. */
	@Nullable StoredRecord wholeAt(long position) throws IOException {
		int length = lengthAt(position);
		return (length > 0 && isWhole(position, length)) ? recordAt(position, length) : null;
	}

	private boolean isWhole(long position, int length) throws IOException {
		this.crc.begin(this.salt, position);
		long end = position + length - RecordFormat.TAIL_BYTES;
		long at = position;
		while (at < end) {
			ByteBuffer piece = this.window.at(at, (int) Math.min(end - at, PIECE));
			if (!piece.hasRemaining()) {
				return false;
			}
			at += piece.remaining();
			this.crc.add(piece);
		}
		ByteBuffer tail = this.window.at(end, RecordFormat.TAIL_BYTES);
		return tail.remaining() == RecordFormat.TAIL_BYTES && tail.getInt(0) == this.crc.value()
				&& tail.getInt(4) == length;
	}

	/**
	 * Returns the record at a position without checking its whole checksum. The state and
	 * the entries have their own.
	 */
	StoredRecord recordAt(long position) throws IOException {
		int length = lengthAt(position);
		if (length == 0) {
			throw this.window.damaged("there is no record at " + position);
		}
		return recordAt(position, length);
	}

	private StoredRecord recordAt(long position, int length) throws IOException {
		ByteBuffer head = this.window.allAt(position, RecordFormat.FIXED_BYTES);
		int kind = head.getInt(RecordFormat.HEAD_BYTES);
		int stateLength = head.getInt(RecordFormat.HEAD_BYTES + 4);
		int pairs = head.getInt(RecordFormat.HEAD_BYTES + 8);
		long rest = length - RecordFormat.LEAST_BYTES - (long) RecordFormat.PAIR_BYTES * pairs - stateLength;
		if (kind < 0 || kind >= Kind.values().length || stateLength < 0 || pairs < 0 || rest < 0) {
			throw this.window.damaged("the record at %s has an unknown kind".formatted(position));
		}
		long[] table = new long[2 * pairs];
		this.window.allAt(position + RecordFormat.FIXED_BYTES, RecordFormat.PAIR_BYTES * pairs)
			.asLongBuffer()
			.get(table);
		return new StoredRecord(position, length, Kind.values()[kind], table, stateLength);
	}

	/**
	 * Returns the record that ends the segment, or {@code null} if it was not written
	 * yet.
	 */
	@Nullable StoredRecord seal() throws IOException {
		long end = this.window.length();
		if (end < SegmentFile.HEADER_BYTES + RecordFormat.LEAST_BYTES) {
			return null;
		}
		int length = this.window.allAt(end - Integer.BYTES, Integer.BYTES).getInt();
		if (length < RecordFormat.LEAST_BYTES || length > end - SegmentFile.HEADER_BYTES) {
			return null;
		}
		StoredRecord last = wholeAt(end - length);
		return (last != null && last.end() == end && last.kind() == Kind.SEAL) ? last : null;
	}

	/** Returns the state of the log in a record. */
	byte[] state(StoredRecord record) throws IOException {
		return bytes(record.statePosition(), record.stateLength());
	}

	/** Returns a block of entries in a record. */
	byte[] block(StoredRecord record, int block) throws IOException {
		return bytes(record.blockPosition(block), record.size(block));
	}

	private byte[] bytes(long position, int length) throws IOException {
		byte[] bytes = new byte[length];
		this.window.allAt(position, length).get(bytes);
		return bytes;
	}

	@Override
	public void close() throws IOException {
		this.window.close();
	}

}
