package io.omnipaxos.storage.internal.jdbc;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Several new peers connect at the same time. */
class MeetingPeersTests {

	private static final NodeId FIRST = new NodeId(2);

	private static final NodeId SECOND = new NodeId(3);

	/** The first one waits for the database, and the second one does not. */
	@Test
	void aPeerDoesNotWaitForAnotherToBeRemembered() {
		JdbcDataSource database = H2.newDatabase();
		Schemas.create(database, "h2");
		FaultyDataSource slow = new FaultyDataSource(database);
		try (StorageFactory factory = new JdbcStorages(slow.dataSource(), "bank", new NodeId(1))) {
			slow.before("executeUpdate", 1,
					(connection) -> assertThat(
							CompletableFuture.runAsync(() -> factory.peersIn(1).rememberPeer(SECOND, "second")))
						.succeedsWithin(Patience.LIMIT));

			factory.peersIn(1).rememberPeer(FIRST, "first");

			assertThat(factory.peersIn(1).peerStorageId(FIRST)).hasValue("first");
			assertThat(factory.peersIn(1).peerStorageId(SECOND)).hasValue("second");
		}
	}

}
