package io.omnipaxos.storage.internal.jdbc;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;

@Tag("full")
class PostgresStorageTests extends DurableStorageContractTests {

	private final JdbcConnectionPool pool = JdbcConnectionPool.create(Postgres.newSchema());

	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		Schemas.create(this.pool, "postgresql");
		return new JdbcStorages(this.pool, cluster, node);
	}

	@Override
	protected void deleteData() {
		this.pool.dispose();
	}

}
