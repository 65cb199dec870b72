package io.omnipaxos.storage.internal.jdbc;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.storage.DurableStorageContractTests;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbStorageTests extends DurableStorageContractTests {

	private final JdbcConnectionPool pool = InnoDb.MARIADB.pool(InnoDb.MARIADB.newDatabase());

	@Override
	protected StorageFactory openFactory(String cluster, NodeId node) {
		Schemas.create(this.pool, "mariadb");
		return new JdbcStorages(this.pool, cluster, node);
	}

	@Override
	protected void deleteData() {
		this.pool.dispose();
	}

}
