package io.omnipaxos.storage.internal.format;

import java.util.Arrays;

import io.omnipaxos.core.model.Payload;

/**
 * Combines the chunks of a snapshot into the piece that a read has requested.
 */
public final class SnapshotPiece {

	private final byte[] bytes;

	private final long offset;

	private int filled;

	/**
	 * Creates an empty piece.
	 * @param offset first byte to read
	 * @param size number of bytes to read
	 */
	public SnapshotPiece(long offset, int size) {
		this.offset = offset;
		this.bytes = new byte[size];
	}

	/**
	 * Adds the requested part of a chunk. Ignores a chunk that is not the next one.
	 * @return whether more chunks are needed
	 */
	public boolean add(SnapshotChunk chunk) {
		long skipped = this.offset + this.filled - chunk.offset();
		int size = chunk.data().size();
		if (skipped >= 0 && skipped < size) {
			int taken = (int) Math.min(size - skipped, this.bytes.length - this.filled);
			System.arraycopy(chunk.data().array(), (int) skipped, this.bytes, this.filled, taken);
			this.filled += taken;
		}
		return this.filled < this.bytes.length;
	}

	/** Returns the offset of the next byte. */
	public long next() {
		return this.offset + this.filled;
	}

	/** Returns the combined bytes. */
	public Payload payload() {
		return Payload.of((this.filled == this.bytes.length) ? this.bytes : Arrays.copyOf(this.bytes, this.filled));
	}

}
