package io.omnipaxos.storage.internal.file;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A CRC-32C checksum that also covers the position of the bytes and the salt of their
 * file. So bytes that belong elsewhere are detected like damaged ones.
 */
final class Crc {

	private final CRC32C crc = new CRC32C();

	private final ByteBuffer place = ByteBuffer.allocate(2 * Long.BYTES);

	/** Starts with the position. */
	Crc begin(long salt, long position) {
		this.crc.reset();
		this.crc.update(this.place.clear().putLong(salt).putLong(position).flip());
		return this;
	}

	/** Adds the remaining bytes of a buffer, which is then empty. */
	Crc add(ByteBuffer bytes) {
		this.crc.update(bytes);
		return this;
	}

	/** Adds a number. */
	Crc add(int number) {
		return add(this.place.clear().putInt(number).flip());
	}

	int value() {
		return (int) this.crc.getValue();
	}

}
