package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Determines what follows the last complete record of a segment: only zeros, a write that
 * was interrupted by a crash, or damage.
 * <p>
 * A write only starts when the previous one is on the disk, so only the last one can be
 * incomplete. Any of its sectors may be missing, and these still contain the zeros with
 * which the segment was filled. Everything that missing sectors do not explain is damage.
 */
final class SegmentEnd {

	/** Smallest unit that a disk writes atomically. */
	private static final int SECTOR = 512;

	private static final int PIECE = 64 * 1024;

	private static final ByteBuffer ZEROS = ByteBuffer.allocate(PIECE).asReadOnlyBuffer();

	private final SegmentReader reader;

	private final long end;

	private final long written;

	/**
	 * Reads the rest of the segment.
	 * @param reader reader of the segment
	 * @param end position after the last complete record
	 */
	SegmentEnd(SegmentReader reader, long end) throws IOException {
		this.reader = reader;
		this.end = end;
		this.written = lastWritten();
	}

	/** Returns the position after the last byte that is not zero. */
	long written() {
		return this.written;
	}

	/** Returns whether the rest can't be the result of a single interrupted write. */
	boolean isDamaged() throws IOException {
		if (this.written == this.end) {
			return false;
		}
		int length = this.reader.lengthAt(this.end);
		if (length > 0) {
			return this.written > this.end + length || isComplete(length);
		}
		long first = firstWritten(this.end, this.written);
		if (first < this.end + RecordFormat.HEAD_BYTES) {
			return this.written > this.end + RecordFormat.HEAD_BYTES;
		}
		return first / SECTOR == this.end / SECTOR || isRecordBetween(first / SECTOR * SECTOR, this.written);
	}

	/** Returns whether all sectors of the record were written. */
	private boolean isComplete(int length) throws IOException {
		long tail = this.end + length - RecordFormat.TAIL_BYTES;
		ByteBuffer found = this.reader.window().at(tail, RecordFormat.TAIL_BYTES);
		if (found.remaining() < RecordFormat.TAIL_BYTES || isCutShort(found.getInt(4), length)) {
			return false;
		}
		for (long at = (this.end / SECTOR + 1) * SECTOR; at + SECTOR <= tail; at += SECTOR) {
			if (firstWritten(at, at + SECTOR) == at + SECTOR) {
				return false;
			}
		}
		return true;
	}

	/** Returns whether the last bytes of a number are missing. */
	private static boolean isCutShort(int found, int whole) {
		return found != whole && (found == 0 || found == (whole & 0xFFFFFF00) || found == (whole & 0xFFFF0000)
				|| found == (whole & 0xFF000000));
	}

	private boolean isRecordBetween(long from, long to) throws IOException {
		for (long at = from; at < to; at += 8) {
			if (this.reader.wholeAt(at) != null) {
				return true;
			}
		}
		return false;
	}

	/** Returns the first position with a byte other than zero, or {@code to}. */
	private long firstWritten(long from, long to) throws IOException {
		long at = from;
		ByteBuffer piece = this.reader.window().at(at, (int) Math.min(PIECE, to - at));
		while (piece.hasRemaining()) {
			int zeros = zerosOf(piece);
			at += zeros;
			if (zeros < piece.remaining()) {
				return at;
			}
			piece = this.reader.window().at(at, (int) Math.min(PIECE, to - at));
		}
		return to;
	}

	private long lastWritten() throws IOException {
		long last = this.end;
		long at = this.end;
		ByteBuffer piece = this.reader.window().at(at, PIECE);
		while (piece.hasRemaining()) {
			if (zerosOf(piece) < piece.remaining()) {
				int byteAt = piece.remaining() - 1;
				while (piece.get(byteAt) == 0) {
					byteAt--;
				}
				last = at + byteAt + 1;
			}
			at += piece.remaining();
			piece = this.reader.window().at(at, PIECE);
		}
		return last;
	}

	/** Returns the number of zeros at the start of a piece. */
	private static int zerosOf(ByteBuffer piece) {
		int found = piece.mismatch(ZEROS.duplicate().limit(piece.remaining()));
		return (found < 0) ? piece.remaining() : found;
	}

}
