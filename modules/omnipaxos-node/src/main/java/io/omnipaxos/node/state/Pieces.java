package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.SnapshotData;

/**
 * Bytes in memory, in pieces. A single array for a snapshot would be copied each time it
 * grows, and a garbage collector that finds no contiguous space for it stops all threads
 * for seconds.
 */
final class Pieces extends OutputStream implements SnapshotData {

	private static final int LENGTH = 128 << 10;

	private final List<byte[]> pieces = new ArrayList<>();

	private final long limit;

	private long size;

	/** Creates a buffer with a maximum size. */
	Pieces(long limit) {
		this.limit = limit;
	}

	/** Reads up to a number of bytes from a stream. */
	static Pieces of(InputStream in, int length) throws IOException {
		Pieces read = new Pieces(length);
		byte[] buffer = new byte[LENGTH];
		int count = 0;
		while (count >= 0 && read.size < length) {
			count = in.read(buffer, 0, (int) Math.min(LENGTH, length - read.size));
			read.write(buffer, 0, Math.max(0, count));
		}
		return read;
	}

	@Override
	public void write(int value) {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int from, int length) {
		if (length > this.limit - this.size) {
			throw new FullException(this.limit);
		}
		int written = 0;
		while (written < length) {
			int place = (int) (this.size % LENGTH);
			if (place == 0) {
				this.pieces.add(new byte[LENGTH]);
			}
			int fitting = Math.min(length - written, LENGTH - place);
			System.arraycopy(bytes, from + written, this.pieces.get(this.pieces.size() - 1), place, fitting);
			written += fitting;
			this.size += fitting;
		}
	}

	@Override
	public long size() {
		return this.size;
	}

	@Override
	public Payload read(long offset, int length) {
		byte[] bytes = new byte[length];
		copy(offset, bytes, 0, length);
		return Payload.of(bytes);
	}

	private void copy(long offset, byte[] target, int from, int length) {
		int copied = 0;
		while (copied < length) {
			int place = (int) ((offset + copied) % LENGTH);
			int fitting = Math.min(length - copied, LENGTH - place);
			System.arraycopy(this.pieces.get((int) ((offset + copied) / LENGTH)), place, target, from + copied,
					fitting);
			copied += fitting;
		}
	}

	void writeTo(OutputStream out) throws IOException {
		long left = this.size;
		for (byte[] piece : this.pieces) {
			out.write(piece, 0, (int) Math.min(LENGTH, left));
			left -= LENGTH;
		}
	}

	/** Returns a stream of the bytes. */
	InputStream open() {
		return new InputStream() {

			private long position;

			@Override
			public int read() {
				byte[] one = new byte[1];
				return (read(one, 0, 1) < 0) ? -1 : one[0] & 0xff;
			}

			@Override
			public int read(byte[] target, int from, int length) {
				int count = (int) Math.min(length, Pieces.this.size - this.position);
				if (count == 0 && length > 0) {
					return -1;
				}
				copy(this.position, target, from, count);
				this.position += count;
				return count;
			}

		};
	}

	/** The data exceeds the maximum size. */
	static final class FullException extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		FullException(long limit) {
			super("The data exceeds %s bytes".formatted(limit));
		}

	}

}
