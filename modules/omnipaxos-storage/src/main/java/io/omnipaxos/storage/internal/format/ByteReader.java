package io.omnipaxos.storage.internal.format;

import java.nio.ByteBuffer;
import java.util.Arrays;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;

/** Reads data written by a {@link ByteWriter}. */
final class ByteReader {

	private final byte[] bytes;

	private int position = Checksum.BYTES;

	/**
	 * Creates a reader and verifies the checksum.
	 * @param bytes result of {@link ByteWriter#finish}
	 * @param key key under which the data were found
	 * @param what kind of data, for the message
	 * @throws StorageException if the data are damaged, or belong to another key
	 */
	ByteReader(byte[] bytes, long key, String what) {
		if (bytes.length < Checksum.BYTES
				|| ByteBuffer.wrap(bytes).getInt() != Checksum.of(key, bytes, Checksum.BYTES, bytes.length)) {
			throw Damage.of("The stored %s at %s is damaged: the checksum is wrong".formatted(what, key));
		}
		this.bytes = bytes;
	}

	int readByte() {
		return this.bytes[this.position++];
	}

	long readLong() {
		long value = 0;
		int shift = 0;
		byte next;
		do {
			next = this.bytes[this.position++];
			value |= (next & 0x7FL) << shift;
			shift += 7;
		}
		while (next < 0);
		return value;
	}

	int readInt() {
		return Math.toIntExact(readLong());
	}

	Payload readPayload() {
		int length = readInt();
		int from = this.position;
		this.position += length;
		return Payload.of(Arrays.copyOfRange(this.bytes, from, this.position));
	}

	void skip(int length) {
		this.position += length;
	}

	boolean isAtEnd() {
		return this.position == this.bytes.length;
	}

	/** Returns the remaining bytes. */
	byte[] rest() {
		return Arrays.copyOfRange(this.bytes, this.position, this.bytes.length);
	}

}
