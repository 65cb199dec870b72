package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** What shared logs do only on MySQL and MariaDB. */
@Tag("full")
@Isolated("Changes a setting of the servers")
@Timeout(120)
class InnoDbSharedStorageTests {

	private static final Anchor ORIGIN = Anchor.origin(5);

	/** Size of the largest entry with a packet limit of 1 MiB. */
	private static final int LARGEST = 520_192;

	private static final String APPENDING = "select count(*) > 0 from information_schema.processlist"
			+ " where db = database() and info like 'insert%' and time > 0";

	/**
	 * Otherwise, a busy instance near the database would keep all others from writing.
	 */
	@ParameterizedTest
	@EnumSource(InnoDb.class)
	void anAppendThatWaitsForAnotherGetsTheNextPosition(InnoDb server) throws SQLException {
		DataSource dataSource = server.dataSource(server.newDatabase());
		try (JdbcSharedStorage storage = new JdbcSharedStorage(dataSource, "shop");
				Connection other = dataSource.getConnection()) {
			storage.createTables();
			storage.begin(ORIGIN.log());
			other.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
			other.setAutoCommit(false);
			KeptConnection.Session faster = KeptConnection.Session.of(new LentConnection(other));
			SharedBatches.append(faster, List.of(new Append(ORIGIN, 11, List.of())));

			CompletableFuture<Void> slower = CompletableFuture.runAsync(
					() -> storage.append(List.of(new Append(ORIGIN, 12, List.of()))),
					(task) -> new Thread(task).start());
			await().until(() -> Sql.isTrue(other, APPENDING));
			other.commit();
			slower.join();

			assertThat(storage.read(List.of(ORIGIN)).get(0).batches()).endsWith(new Batch(1, 0, 11, List.of()),
					new Batch(2, 1, 12, List.of()));
		}
	}

	/** Drivers send a zero as two characters. */
	@ParameterizedTest
	@EnumSource(InnoDb.class)
	void anEntryAboveThePacketLimitIsRefusedAndTheLogsContinue(InnoDb server) {
		DataSource dataSource = server.dataSource(server.newDatabase());
		List<EntryType<byte[]>> types = Stream.of("a", "b", "c").map(EntryType::ofBytes).toList();
		withPacketLimit(server, 1 << 20, () -> {
			try (OmniPaxosNode node = start(dataSource, types)) {
				assertThatThrownBy(() -> node.log(types.get(0)).append(new byte[LARGEST + 1]))
					.isInstanceOf(IllegalArgumentException.class)
					.hasMessageContaining("max_allowed_packet = 1048576");

				assertThat(types.stream().map((type) -> node.log(type).append(new byte[LARGEST])).toList())
					.allSatisfy((append) -> assertThat(append.join().index()).isZero());
			}
		});
	}

	@ParameterizedTest
	@EnumSource(InnoDb.class)
	void batchesThatExceedThePacketLimitTogetherAreStored(InnoDb server) {
		DataSource dataSource = server.dataSource(server.newDatabase());
		List<Anchor> origins = List.of(Anchor.origin(1), Anchor.origin(2), Anchor.origin(3));
		List<Entry> entries = List
			.of(new Entry.Command(new ProposalId(new NodeId(2), 1, 1), Payload.of(new byte[200_000])));
		withPacketLimit(server, 1 << 20, () -> {
			try (JdbcSharedStorage storage = new JdbcSharedStorage(dataSource, "shop")) {
				storage.createTables();
				origins.forEach((origin) -> storage.begin(origin.log()));

				storage.append(origins.stream().map((origin) -> new Append(origin, 11, entries)).toList());

				assertThat(storage.read(origins))
					.allSatisfy((page) -> assertThat(page.batches()).endsWith(new Batch(1, 0, 11, entries)));
			}
		});
	}

	@ParameterizedTest
	@EnumSource(InnoDb.class)
	void aPacketLimitBelowAPieceOfASnapshotRefusesTheStart(InnoDb server) {
		DataSource dataSource = server.dataSource(server.newDatabase());

		withPacketLimit(server, 1 << 19,
				() -> assertThatThrownBy(() -> start(dataSource, List.of(EntryType.ofBytes("a"))))
					.hasMessageContaining("max_allowed_packet = 524288. Raise it"));
	}

	private static OmniPaxosNode start(DataSource dataSource, List<EntryType<byte[]>> types) {
		try (JdbcSharedStorage storage = new JdbcSharedStorage(dataSource, "shop")) {
			storage.createTables();
		}
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(new OmniPaxosConfig(SharedStorage.CONFIGURATION,
				ServerConfig.of(new NodeId(2)).withElectionTickTimeout(5)));
		types.forEach(builder::log);
		OmniPaxosNode node = new SharedTransport(() -> new JdbcSharedStorage(dataSource, "shop"),
				new MemoryStorageFactory("node", 0), "host")
			.configure(builder)
			.build();
		node.start();
		return node;
	}

	/** The limit applies to the sessions that begin meanwhile. */
	private static void withPacketLimit(InnoDb server, int bytes, Runnable test) {
		long before = server.numbers("select @@global.max_allowed_packet").get(0);
		server.execute("set global max_allowed_packet = " + bytes);
		try {
			test.run();
		}
		finally {
			server.execute("set global max_allowed_packet = " + before);
		}
	}

}
