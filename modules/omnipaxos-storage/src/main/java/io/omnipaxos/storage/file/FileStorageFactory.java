package io.omnipaxos.storage.file;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.file.FileStorages;

/**
 * Opens the logs of a node in its own directory, which is locked against other nodes.
 * Only requires the JDK. Thread-safe.
 */
public final class FileStorageFactory extends StorageFactoryDecorator {

	private final FileStorages storages;

	/**
	 * Opens the data of a node. Data without an owner become those of this node.
	 * @param directory directory of the data; created if it does not exist
	 * @param cluster name of the cluster
	 * @param node the node
	 * @throws StorageIdentityException if the data belong to another cluster or node
	 * @throws StorageException if the directory can't be used
	 * @throws StorageUnavailableException if another process or application uses it
	 */
	public FileStorageFactory(Path directory, String cluster, NodeId node) {
		this(new FileStorages(directory, cluster, node));
	}

	/**
	 * Same as the other constructor, with another size for the files of the logs.
	 * @param segmentSize size of the files to which entries are written, 64 MiB by
	 * default. Each log needs two of them, and compacted entries are deleted file by file
	 */
	public FileStorageFactory(Path directory, String cluster, NodeId node, long segmentSize) {
		this(new FileStorages(directory, cluster, node, segmentSize));
	}

	private FileStorageFactory(FileStorages storages) {
		super(storages);
		this.storages = storages;
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return this.storages.toString();
	}

}
