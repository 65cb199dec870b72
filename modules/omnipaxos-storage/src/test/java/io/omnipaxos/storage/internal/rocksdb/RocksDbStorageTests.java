package io.omnipaxos.storage.internal.rocksdb;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class RocksDbStorageTests extends DurableStorageContractTests {

	@TempDir
	private Path directory;

	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		return new RocksDbStorages(this.directory.resolve("node"), cluster, node);
	}

}
