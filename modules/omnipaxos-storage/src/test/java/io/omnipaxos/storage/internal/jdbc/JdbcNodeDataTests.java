package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class JdbcNodeDataTests {

	private static NodeIdentity named(String cluster) {
		return new NodeIdentity(cluster, new NodeId(2), "disk");
	}

	/** It may have waited for the locks of a log since it read the identity. */
	@Test
	void whoeverReadTheIdentityBeforeItChangedCannotChangeIt(@TempDir Path directory) {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:file:%s".formatted(directory.resolve("node")));
		try (NodeData first = new JdbcNodeData(database, named("bank"));
				NodeData second = new JdbcNodeData(database, null)) {
			first.identify(named("moved by the first"));

			assertThatExceptionOfType(StorageException.class)
				.isThrownBy(() -> second.identify(named("moved by the second")))
				.withMessageContaining("Another process");
			assertThat(second.identity()).isEqualTo(named("bank"));
			first.identify(named("moved by the first"));
		}
	}

}
