package io.omnipaxos.storage.internal.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;

/**
 * The data of a node in a directory of files.
 */
public final class FileNodeData implements NodeData {

	private final FileStorages factory;

	/**
	 * Opens a directory.
	 * @param directory directory of the data
	 * @param ifNew identity to write if there are no data; without it, the directory is
	 * not changed
	 */
	public FileNodeData(Path directory, @Nullable NodeIdentity ifNew) {
		if (ifNew == null && !NodeFile.isIn(directory)) {
			throw NodeData.missing();
		}
		this.factory = new FileStorages(directory, (found) -> NodeData.claim(found, ifNew));
	}

	/**
	 * Returns the owner of the logs in a directory, if any of them was used, or if a node
	 * has the directory open.
	 * @throws StorageException if it has no data, or can't be read
	 */
	public static Optional<NodeIdentity> ownerOfLogs(Path directory) {
		try (NodeData data = new FileNodeData(directory, null)) {
			return data.storage().usedLogs().isEmpty() ? Optional.empty() : Optional.of(data.identity());
		}
		catch (StorageUnavailableException ex) {
			return Optional.of(NodeFile.identityIn(directory));
		}
	}

	@Override
	public NodeIdentity identity() {
		return this.factory.node().record().identity();
	}

	@Override
	public void identify(NodeIdentity identity) {
		this.factory.node().change((record) -> record.withIdentity(identity));
	}

	@Override
	public Set<String> logs() {
		return this.factory.node().record().logs().keySet();
	}

	@Override
	public List<KnownPeer> peers() {
		return this.factory.node().record().knownPeers();
	}

	@Override
	public StorageFactory storage() {
		return this.factory;
	}

	@Override
	public void close() {
		this.factory.close();
	}

}
