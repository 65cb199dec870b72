package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class H2FileStorageTests extends DurableStorageContractTests {

	@TempDir
	private Path directory;

	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setUrl("jdbc:h2:file:" + this.directory.resolve("node"));
		Schemas.create(dataSource, "h2");
		return new JdbcStorages(dataSource, cluster, node);
	}

}
