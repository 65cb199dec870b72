package io.omnipaxos.autoconfigure.discovery;

import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties.Storage;
import io.omnipaxos.autoconfigure.internal.StorageDirectory;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.rocksdb.RocksDbNodeData;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The directory of an instance that has no node ID in its settings. The ID is drawn when
 * the directory is empty, and stays with it: a vote belongs to the promises that are
 * stored there, and not to a host.
 */
final class InstanceDisk {

	private static final Logger logger = LoggerFactory.getLogger(InstanceDisk.class);

	private static final String FILE = "file";

	private static final String ROCKSDB = "rocksdb";

	private final Environment environment;

	InstanceDisk(Environment environment) {
		this.environment = environment;
	}

	/**
	 * Returns the node ID of this instance, which is durable by then if it has a disk.
	 * @param type type of the storage in the settings
	 * @param drawn ID for a storage that has none
	 */
	NodeId nodeId(Storage.@Nullable Type type, String cluster, NodeId drawn) {
		if (type == Storage.Type.FILE) {
			return claim(FILE, cluster, drawn, FileNodeData::new);
		}
		// Without the library, the missing storage is reported later.
		if (type == Storage.Type.ROCKSDB && ClassUtils.isPresent("org.rocksdb.RocksDB", getClass().getClassLoader())) {
			return claim(ROCKSDB, cluster, drawn, RocksDbNodeData::new);
		}
		if (type == null) {
			checkUnused(FILE, "node");
			checkUnused(ROCKSDB, "CURRENT");
		}
		return drawn;
	}

	private NodeId claim(String type, String cluster, NodeId drawn, Opening opening) {
		Path directory = StorageDirectory.of(type, path(type));
		NodeIdentity ifNew = NodeIdentity.draw(cluster, drawn, false);
		try (NodeData data = opening.open(directory, ifNew)) {
			NodeIdentity owner = data.identity();
			if (owner.equals(ifNew)) {
				logger.info("This instance starts with a new, empty storage in {}, and the node ID {}",
						directory.toAbsolutePath(), drawn.value());
			}
			checkName(owner.cluster(), cluster, directory);
			return owner.node();
		}
	}

	/** The storage explains the notes in brackets that the storage tool leaves. */
	private static void checkName(String stored, String cluster, Path directory) {
		if (!stored.equals(cluster) && !stored.endsWith(")")) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", cluster,
					("must be '%s', the cluster whose data is in %s. Without this setting, the cluster has the name of"
							+ " the application. Set it on all instances, or choose another directory")
						.formatted(stored, directory.toAbsolutePath()));
		}
	}

	/** An instance that has lost the type from its settings must not start empty. */
	private void checkUnused(String type, String file) {
		Path directory = path(type);
		if (directory != null && Files.exists(directory.resolve(file))) {
			throw StorageDirectory.withoutType(type);
		}
	}

	private @Nullable Path path(String type) {
		return Binder.get(this.environment).bind("omnipaxos.storage.%s.path".formatted(type), Path.class).orElse(null);
	}

	@FunctionalInterface
	private interface Opening {

		NodeData open(Path directory, NodeIdentity ifNew);

	}

}
