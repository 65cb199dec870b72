package io.omnipaxos.core.storage;

import java.io.InputStream;
import java.util.Objects;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stored snapshot as a stream, with one piece at a time in memory. Its methods
 * pass on the exceptions of the storage, and throw a {@link StorageUnavailableException}
 * if another snapshot has replaced this one. Not thread-safe.
 */
public final class SnapshotInput extends InputStream {

	private static final int PIECE_BYTES = 1 << 20;

	private final LogSource source;

	private final StoredSnapshot snapshot;

	private Payload piece = Payload.EMPTY;

	/** Number of bytes of the piece that were read. */
	private int position;

	/** Offset of the next piece. */
	private long offset;

	private @Nullable StorageException failure;

	/**
	 * Creates a stream.
	 * @param source source of the snapshot
	 * @param snapshot snapshot to read
	 */
	public SnapshotInput(LogSource source, StoredSnapshot snapshot) {
		this.source = source;
		this.snapshot = snapshot;
	}

	/** Returns the id of the snapshot. */
	public SnapshotId id() {
		return this.snapshot.id();
	}

	/**
	 * Returns the exception with which reading failed, even if the reader of the stream
	 * has swallowed it, or {@code null} if it did not fail.
	 */
	public @Nullable StorageException failure() {
		return this.failure;
	}

	@Override
	public int read() {
		return isAtEnd() ? -1 : this.piece.array()[this.position++] & 0xff;
	}

	@Override
	public int read(byte[] target, int from, int length) {
		Objects.checkFromIndexSize(from, length, target.length);
		if (length == 0) {
			return 0;
		}
		if (isAtEnd()) {
			return -1;
		}
		int read = Math.min(length, this.piece.size() - this.position);
		System.arraycopy(this.piece.array(), this.position, target, from, read);
		this.position += read;
		return read;
	}

	private boolean isAtEnd() {
		if (this.position < this.piece.size()) {
			return false;
		}
		if (this.offset == this.snapshot.size()) {
			return true;
		}
		try {
			this.piece = this.source.snapshot(id(), this.offset, PIECE_BYTES);
			if (this.piece.size() == 0) {
				throw new StorageUnavailableException("The snapshot was replaced while it was being read", null);
			}
		}
		catch (StorageException ex) {
			this.failure = ex;
			throw ex;
		}
		this.offset += this.piece.size();
		this.position = 0;
		return false;
	}

}
