package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Payload;

/**
 * A part of a snapshot with limited size, as it is stored.
 *
 * @param offset offset of the first byte in the snapshot
 * @param data the bytes
 */
public record SnapshotChunk(long offset, Payload data) {

	private static final int MAX_BYTES = 256 * 1024;

	private static final int NUMBER_SHIFT = 40;

	/** Divides a piece of a snapshot into chunks. An empty piece has none. */
	public static List<SnapshotChunk> of(long offset, Payload piece) {
		List<SnapshotChunk> chunks = new ArrayList<>();
		for (int from = 0; from < piece.size(); from += MAX_BYTES) {
			chunks.add(new SnapshotChunk(offset + from, piece.slice(from, Math.min(piece.size(), from + MAX_BYTES))));
		}
		return chunks;
	}

	/**
	 * Reads a chunk.
	 * @param snapshotNumber number of the snapshot
	 * @param offset offset of its first byte
	 * @param bytes result of {@link #toBytes}
	 * @return chunk
	 */
	public static SnapshotChunk stored(long snapshotNumber, long offset, byte[] bytes) {
		ByteReader in = new ByteReader(bytes, key(snapshotNumber, offset), "snapshot");
		return new SnapshotChunk(offset, Payload.of(in.rest()));
	}

	/**
	 * Returns the chunk in binary format.
	 * @param snapshotNumber number of the snapshot
	 */
	public byte[] toBytes(long snapshotNumber) {
		ByteWriter out = new ByteWriter(this.data.size());
		out.writeBytes(this.data.array());
		return out.finish(key(snapshotNumber, this.offset));
	}

	private static long key(long snapshotNumber, long offset) {
		return (snapshotNumber << NUMBER_SHIFT) ^ offset;
	}

}
