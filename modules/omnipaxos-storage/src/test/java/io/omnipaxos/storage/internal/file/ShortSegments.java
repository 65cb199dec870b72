package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;

/** Opens directories whose logs start a new segment after a few writes. */
public final class ShortSegments {

	private static final long SIZE = 128 * 1024;

	private ShortSegments() {
	}

	public static StorageFactory open(Path directory, String cluster, NodeId node) {
		return new FileStorages(directory, cluster, node, SIZE);
	}

	/** Returns where the present owner of a directory prepares a file. */
	public static Path unfinished(Path directory, String file) throws IOException {
		return directory.resolve("%s.%s.new".formatted(file, Files.readString(directory.resolve("owner"))));
	}

}
