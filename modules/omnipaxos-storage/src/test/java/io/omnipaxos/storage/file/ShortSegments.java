package io.omnipaxos.storage.file;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;

/** Opens directories whose logs start a new segment after a few writes. */
public final class ShortSegments {

	private static final long SIZE = 128 * 1024;

	private ShortSegments() {
	}

	public static StorageFactory open(Path directory, String cluster, NodeId node) {
		return new FileStorageFactory(directory, cluster, node, SIZE);
	}

}
