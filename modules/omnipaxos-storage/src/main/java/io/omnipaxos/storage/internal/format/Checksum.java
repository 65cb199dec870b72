package io.omnipaxos.storage.internal.format;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A CRC-32C checksum of data and of the key under which they are stored. */
final class Checksum {

	/** Size of a checksum in bytes. */
	static final int BYTES = Integer.BYTES;

	private Checksum() {
	}

	static int of(long key, byte[] bytes, int from, int to) {
		CRC32C crc = new CRC32C();
		crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, key));
		crc.update(bytes, from, to - from);
		return (int) crc.getValue();
	}

}
