package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class H2JournalStorageTests extends DurableStorageContractTests {

	@TempDir
	private Path directory;

	/** Frequent checkpoints meet the contract's reads and writes. */
	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		return new JdbcStorages(H2.inFile(this.directory, ""), cluster, node,
				DaemonThread.after(20, TimeUnit.MILLISECONDS));
	}

}
