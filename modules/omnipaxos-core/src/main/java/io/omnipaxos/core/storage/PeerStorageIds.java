package io.omnipaxos.core.storage;

import java.util.List;
import java.util.Optional;

import io.omnipaxos.core.model.NodeId;

/**
 * Remembers the identities of the peers' storages in one configuration. A peer that
 * returns with another storage has lost the promises that it made.
 * <p>
 * Implementations are thread-safe. They only store identities; {@link #recognise} decides
 * what a change means.
 */
public interface PeerStorageIds {

	/**
	 * Returns the identity that was last stored for a peer.
	 * @param peer the peer
	 * @return identity of its storage, or empty if none is stored
	 * @throws StorageException if the identity can't be read
	 */
	Optional<String> peerStorageId(NodeId peer);

	/**
	 * Compares the storage of a peer with the stored identity.
	 * @param peer the peer
	 * @param storageId identity of its present storage
	 * @throws StorageException if the stored identity can't be read
	 */
	default Recognition recognise(NodeId peer, String storageId) {
		boolean replaced = peerStorageId(peer)
			.filter((before) -> !before.equals(storageId) && !before.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX))
			.isPresent();
		return replaced ? Recognition.REPLACED : Recognition.KNOWN;
	}

	/**
	 * Stores the identity of a peer's storage and replaces the previous one. <b>When this
	 * method returns, the identity is as durable as the logs are.</b> May block for as
	 * long as a write does.
	 * @param peer the peer
	 * @param storageId identity of its storage, at most
	 * {@value StorageFactory#MAX_ID_LENGTH} characters
	 * @throws StorageException if the identity can't be stored
	 */
	void rememberPeer(NodeId peer, String storageId);

	/**
	 * Returns the identities for each configuration that matters for a peer whose logs
	 * are all in the given configuration or a later one. Its storage in earlier
	 * configurations does not matter, even if logs of this node are still in them.
	 * @param configurationId number of the earliest configuration that the peer is in
	 */
	default List<PeerStorageIds> since(int configurationId) {
		return List.of(this);
	}

	/** Result of comparing a peer's storage with the stored identity. */
	enum Recognition {

		/** The peer has the stored identity, or none is stored. */
		KNOWN,

		/** The peer has another storage, and has lost its promises. */
		REPLACED,

		/**
		 * The peer has another storage, or this node itself was moved from another
		 * cluster. Other peers can tell which. Until then, the two nodes do not
		 * communicate.
		 */
		DOUBTFUL

	}

}
