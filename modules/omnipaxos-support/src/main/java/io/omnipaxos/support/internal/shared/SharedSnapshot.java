package io.omnipaxos.support.internal.shared;

import io.omnipaxos.core.model.SessionTable;

/**
 * Describes a snapshot of a shared log. It may end inside the batch after its anchor: the
 * session table makes a reader skip the entries that it covers.
 *
 * @param id random number under which its pieces are stored
 * @param anchor last batch that it covers completely
 * @param nextMark mark of the batch after the anchor, if it may have entries of that
 * batch, otherwise zero
 * @param index first index after the snapshot, which begins at index 0
 * @param size size in bytes
 * @param sessions session table at the index
 * @param identity identity of the log, as in its lineage
 */
public record SharedSnapshot(long id, Anchor anchor, long nextMark, long index, long size, SessionTable sessions,
		long identity) {

	/** Describes a snapshot that ends with its anchor. */
	public SharedSnapshot(long id, Anchor anchor, long index, long size, SessionTable sessions, long identity) {
		this(id, anchor, 0, index, size, sessions, identity);
	}

	/** Returns the number of pieces. An empty snapshot has one. */
	public long pieces() {
		return Math.max(1, (this.size + SharedStorage.PIECE_BYTES - 1) / SharedStorage.PIECE_BYTES);
	}

}
