package io.omnipaxos.storage.rocksdb;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.storage.internal.rocksdb.RocksDbStorages;

/**
 * Opens the logs of a node in a RocksDB database, which has its own directory. RocksDB
 * locks it against all other processes. Thread-safe.
 * <p>
 * Requires {@code org.rocksdb:rocksdbjni} on the class path.
 */
public final class RocksDbStorageFactory extends StorageFactoryDecorator {

	private final RocksDbStorages storages;

	/**
	 * Opens the data of a node. Data without an owner become those of this node.
	 * @param directory directory of the data; created if it does not exist
	 * @param cluster name of the cluster
	 * @param node the node
	 * @throws StorageIdentityException if the data belong to another cluster or node
	 * @throws StorageException if the directory can't be used, or is in use
	 */
	public RocksDbStorageFactory(Path directory, String cluster, NodeId node) {
		this(new RocksDbStorages(directory, cluster, node));
	}

	private RocksDbStorageFactory(RocksDbStorages storages) {
		super(storages);
		this.storages = storages;
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return this.storages.toString();
	}

}
