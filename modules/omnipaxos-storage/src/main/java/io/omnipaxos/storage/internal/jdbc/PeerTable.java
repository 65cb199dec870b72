package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.storage.internal.format.Damage;
import io.omnipaxos.storage.internal.format.NodeData.KnownPeer;

/**
 * The table with the identities of the peers' storages in each configuration.
 * Thread-safe.
 */
final class PeerTable {

	private final Supplier<Database> databases;

	private final Map<Member, String> known;

	PeerTable(Supplier<Database> databases) {
		this.databases = databases;
		this.known = databases.get().read("The identities of the peers can't be read", PeerTable::read);
	}

	private static Map<Member, String> read(Connection connection) throws SQLException {
		Map<Member, String> known = new ConcurrentHashMap<>();
		Sql.rows(connection, "select configuration_id, pid, storage_id from omnipaxos_peer", (row) -> {
			Member peer = new Member(row.getInt(1), new NodeId(row.getLong(2)));
			// A flipped bit in a key gives one peer the identity of another.
			if (known.put(peer, row.getString(3)) != null) {
				throw Damage.of("The table omnipaxos_peer is damaged: it has two rows for " + peer.pid());
			}
			return peer;
		});
		return known;
	}

	List<KnownPeer> all() {
		return this.known.entrySet()
			.stream()
			.map((peer) -> new KnownPeer(peer.getKey().configurationId(), peer.getKey().pid(), peer.getValue()))
			.toList();
	}

	PeerStorageIds in(int configurationId) {
		return new PeerStorageIds() {

			@Override
			public Optional<String> peerStorageId(NodeId peer) {
				return Optional.ofNullable(PeerTable.this.known.get(new Member(configurationId, peer)));
			}

			@Override
			public void rememberPeer(NodeId peer, String storageId) {
				remember(new Member(configurationId, peer), storageId);
			}

		};
	}

	/** Only blocks threads that store the same peer, and rarely others. */
	private void remember(Member peer, String storageId) {
		Database database = this.databases.get();
		this.known.compute(peer, (met, before) -> database
			.write("The identity of %s can't be stored".formatted(met.pid()), (connection) -> {
				write(connection, met, storageId);
				return storageId;
			}));
	}

	/** Writes a row, and replaces the previous one of that peer. */
	private static void write(Connection connection, Member peer, String storageId) throws SQLException {
		Object[] values = { storageId, peer.configurationId(), peer.pid().value() };
		int changed = Sql.change(connection,
				"update omnipaxos_peer set storage_id = ? where configuration_id = ? and pid = ?", values);
		if (changed == 0) {
			Sql.change(connection, "insert into omnipaxos_peer (storage_id, configuration_id, pid) values (?, ?, ?)",
					values);
		}
	}

	private record Member(int configurationId, NodeId pid) {
	}

}
