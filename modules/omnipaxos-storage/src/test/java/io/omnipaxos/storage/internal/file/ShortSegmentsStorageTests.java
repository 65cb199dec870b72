package io.omnipaxos.storage.internal.file;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract of storages, with frequent changes of files. */
@Tag("long")
class ShortSegmentsStorageTests extends DurableStorageContractTests {

	@TempDir
	private Path directory;

	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		return ShortSegments.open(this.directory.resolve("node"), cluster, node);
	}

}
