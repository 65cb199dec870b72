package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

import io.omnipaxos.storage.internal.disk.Disk;

/**
 * Writes records through a buffer; longer ones in several parts. For one thread.
 */
final class RecordWriter {

	private static final int LEAST_BUFFER = 16 * 1024;

	/** Large enough for an entry of one mebibyte and its metadata. */
	private static final int MOST_BUFFER = 1024 * 1024 + LEAST_BUFFER;

	/**
	 * Fills a record up to its length. Not zero, as a block of zeros looks as if it had
	 * never been written.
	 */
	private static final byte FILLER = 1;

	private final Crc headCrc = new Crc();

	private final Crc crc = new Crc();

	private ByteBuffer buffer = buffer(LEAST_BUFFER);

	/** Allocates a buffer that is aligned for direct I/O. */
	private static ByteBuffer buffer(int size) {
		return ByteBuffer.allocateDirect(size + SegmentChannel.BLOCK).alignedSlice(SegmentChannel.BLOCK);
	}

	/**
	 * Writes a record without forcing it to the disk.
	 * @param channel channel of the segment
	 * @param salt salt of the segment
	 * @param position position of the record in the file
	 * @param length total length of the record, which may be longer than its content
	 */
	void write(FileChannel channel, long salt, long position, RecordDraft record, int length) throws IOException {
		if (length > this.buffer.capacity() && this.buffer.capacity() < MOST_BUFFER) {
			this.buffer = buffer(Math.min(MOST_BUFFER, Integer.highestOneBit(length) * 2));
		}
		this.buffer.clear();
		this.crc.begin(salt, position);
		this.buffer.putInt(length)
			.putInt(RecordFormat.headCheck(this.headCrc, salt, position, length))
			.putInt(record.kind().ordinal())
			.putInt(record.state().length)
			.putInt(record.table().length / 2)
			.putInt(0);
		long at = put(channel, position, bytes(record.table()));
		at = put(channel, at, record.state());
		for (byte[] block : record.blocks()) {
			at = put(channel, at, block);
		}
		while (at + this.buffer.position() < position + length - RecordFormat.TAIL_BYTES) {
			at = makeRoom(channel, at);
			this.buffer.put(FILLER);
		}
		at = makeRoom(channel, at);
		this.crc.add(this.buffer.duplicate().flip());
		this.buffer.putInt(this.crc.value()).putInt(length);
		Disk.writeFully(channel, this.buffer.flip(), at);
	}

	private static byte[] bytes(long[] numbers) {
		ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * numbers.length);
		bytes.asLongBuffer().put(numbers);
		return bytes.array();
	}

	private long put(FileChannel channel, long position, byte[] bytes) throws IOException {
		long at = position;
		int from = 0;
		while (from < bytes.length) {
			at = makeRoom(channel, at);
			int count = Math.min(bytes.length - from, this.buffer.remaining());
			this.buffer.put(bytes, from, count);
			from += count;
		}
		return at;
	}

	/**
	 * Writes the buffer to the file if it is full.
	 * @return position in the file of the first byte in the buffer
	 */
	private long makeRoom(FileChannel channel, long position) throws IOException {
		if (this.buffer.hasRemaining()) {
			return position;
		}
		this.crc.add(this.buffer.flip());
		Disk.writeFully(channel, this.buffer.rewind(), position);
		this.buffer.clear();
		return position + this.buffer.capacity();
	}

}
