package io.omnipaxos.storage.internal.format;

import java.nio.ByteBuffer;
import java.util.Arrays;

import io.omnipaxos.core.model.Payload;

/**
 * Writes data that start with a checksum. The checksum also covers a key, so that data
 * found under another key are detected like damaged ones.
 */
final class ByteWriter {

	private byte[] bytes;

	private int size = Checksum.BYTES;

	/**
	 * Creates a writer.
	 * @param expected expected number of bytes; if it is exact, no copy is needed
	 */
	ByteWriter(int expected) {
		this.bytes = new byte[Checksum.BYTES + expected];
	}

	/** Writes one byte. */
	void writeByte(int value) {
		ensure(1);
		this.bytes[this.size++] = (byte) value;
	}

	/**
	 * Writes a number with variable length. Small non-negative numbers take the fewest
	 * bytes.
	 */
	void writeLong(long value) {
		ensure(lengthOf(value));
		long rest = value;
		while ((rest & ~0x7FL) != 0) {
			this.bytes[this.size++] = (byte) (rest | 0x80);
			rest >>>= 7;
		}
		this.bytes[this.size++] = (byte) rest;
	}

	/** Returns how many bytes {@link #writeLong} needs for a number. */
	static int lengthOf(long value) {
		return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
	}

	/** Writes the length of a payload, and its bytes. */
	void writePayload(Payload payload) {
		writeLong(payload.size());
		writeBytes(payload.array());
	}

	/** Writes bytes without their length. */
	void writeBytes(byte[] source) {
		ensure(source.length);
		System.arraycopy(source, 0, this.bytes, this.size, source.length);
		this.size += source.length;
	}

	/**
	 * Returns the written data with their checksum.
	 * @param key key under which the data will be stored
	 */
	byte[] finish(long key) {
		int checksum = Checksum.of(key, this.bytes, Checksum.BYTES, this.size);
		ByteBuffer.wrap(this.bytes).putInt(checksum);
		return (this.bytes.length == this.size) ? this.bytes : Arrays.copyOf(this.bytes, this.size);
	}

	private void ensure(int more) {
		int needed = Math.addExact(this.size, more);
		if (needed > this.bytes.length) {
			this.bytes = Arrays.copyOf(this.bytes, (int) Math.min(Integer.MAX_VALUE - 8, 2L * needed));
		}
	}

}
