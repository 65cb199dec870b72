package io.omnipaxos.storage.internal.format;

import java.util.List;
import java.util.Set;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import org.jspecify.annotations.Nullable;

/**
 * All data of a node in one storage, opened with the identity of the node that wrote
 * them. Used by the tool that moves them.
 */
public interface NodeData extends AutoCloseable {

	/** Returns the owner of the data. */
	NodeIdentity identity();

	/**
	 * Stores another owner. The change is durable when this method returns.
	 * @throws StorageException if it can't be written, or another process has changed it
	 */
	void identify(NodeIdentity identity);

	/** Returns the names of all logs. */
	Set<String> logs();

	/** Returns the known storages of peers in all configurations. */
	List<KnownPeer> peers();

	/** Returns the factory for the logs, which is closed together with the data. */
	StorageFactory storage();

	@Override
	void close();

	/**
	 * Returns the stored or new owner of the data.
	 * @param found stored owner, or {@code null}
	 * @param ifNew owner to store if there is none, or {@code null}
	 * @throws StorageException if both are {@code null}
	 */
	static NodeIdentity claim(@Nullable NodeIdentity found, @Nullable NodeIdentity ifNew) {
		if (found != null) {
			return found;
		}
		if (ifNew == null) {
			throw missing();
		}
		return ifNew;
	}

	/**
	 * Returns an exception for a place without data; the caller adds the name of the
	 * place.
	 */
	static StorageException missing() {
		return new StorageException("There are no data of a node", null);
	}

	/**
	 * Identity of a peer's storage.
	 *
	 * @param configurationId configuration in which the identity was stored
	 * @param pid the peer
	 * @param storageId identity of its storage
	 */
	record KnownPeer(int configurationId, NodeId pid, String storageId) {
	}

}
