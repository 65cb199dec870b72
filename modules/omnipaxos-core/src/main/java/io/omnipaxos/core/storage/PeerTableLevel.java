package io.omnipaxos.core.storage;

import java.util.OptionalInt;

import io.omnipaxos.core.model.NodeId;

/**
 * Keeps the format level in the table of peers, which every storage has. So a storage
 * that an application has written needs no code for it.
 */
final class PeerTableLevel {

	/** No configuration has this ID. */
	private static final int CONFIGURATION = 0;

	/** No node has this ID. */
	private static final NodeId ROW = new NodeId(Long.MAX_VALUE);

	private PeerTableLevel() {
	}

	static OptionalInt read(StorageFactory storage) {
		return storage.peersIn(CONFIGURATION).peerStorageId(ROW).stream().mapToInt(Integer::parseInt).findFirst();
	}

	static void write(StorageFactory storage, int level) {
		storage.peersIn(CONFIGURATION).rememberPeer(ROW, Integer.toString(level));
	}

}
