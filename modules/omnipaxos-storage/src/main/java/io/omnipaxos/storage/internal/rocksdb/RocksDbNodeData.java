package io.omnipaxos.storage.internal.rocksdb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The data of a node in a RocksDB directory.
 */
public final class RocksDbNodeData implements NodeData {

	private final RocksDbStorages factory;

	private final RocksDbDatabase database;

	private NodeIdentity identity;

	/**
	 * Opens a directory.
	 * @param directory directory of the data
	 * @param ifNew identity to write if there are no data; without it, the directory is
	 * not changed
	 */
	public RocksDbNodeData(Path directory, @Nullable NodeIdentity ifNew) {
		if (ifNew == null && !RocksDbDatabase.isIn(directory)) {
			throw NodeData.missing();
		}
		this.database = RocksDbDatabase.open(directory);
		try {
			byte[] stored = this.database.get(Keys.IDENTITY);
			this.identity = NodeData.claim((stored != null) ? NodeIdentity.of(stored) : null, ifNew);
			if (stored == null) {
				identify(this.identity);
			}
			this.factory = new RocksDbStorages(this.database, this.identity.cluster(), this.identity.node());
		}
		catch (RuntimeException ex) {
			this.database.close();
			throw ex;
		}
	}

	/**
	 * Returns the owner of the logs in a directory, if any of them was used. Only reads,
	 * so a node may have the directory open.
	 * @throws StorageException if it has no data, or can't be read
	 */
	public static Optional<NodeIdentity> ownerOfLogs(Path directory) {
		if (!RocksDbDatabase.isIn(directory)) {
			throw NodeData.missing();
		}
		try (Options options = new Options();
				RocksDB db = RocksDB.openReadOnly(options, directory.toString());
				RocksIterator logs = db.newIterator()) {
			boolean used = !LogRecord.used(logs).isEmpty();
			logs.status();
			return used ? Optional.ofNullable(db.get(Keys.IDENTITY)).map(NodeIdentity::of) : Optional.empty();
		}
		catch (RocksDBException ex) {
			throw RocksDbDatabase.unusable(directory, ex);
		}
	}

	@Override
	public NodeIdentity identity() {
		return this.identity;
	}

	@Override
	public void identify(NodeIdentity changed) {
		this.database.write((batch) -> batch.put(this.database.logs(), Keys.IDENTITY, changed.toBytes()));
		this.identity = changed;
	}

	@Override
	public Set<String> logs() {
		return this.database.iterate(this.database.logs(), (iterator) -> {
			Set<String> names = new HashSet<>();
			for (iterator.seek(Keys.log("")); iterator.isValid(); iterator.next()) {
				names.add(Keys.nameOf(iterator.key()));
			}
			return names;
		});
	}

	@Override
	public List<KnownPeer> peers() {
		return this.database.iterate(this.database.logs(), RocksDbNodeData::peers);
	}

	private static List<KnownPeer> peers(RocksIterator iterator) {
		List<KnownPeer> peers = new ArrayList<>();
		for (iterator.seek(Keys.PEERS); iterator.isValid() && Keys.isOfPeer(iterator.key()); iterator.next()) {
			NodeIdentity peer = NodeIdentity.of(iterator.value());
			peers.add(new KnownPeer(Keys.configurationOfPeer(iterator.key()), peer.node(), peer.storageId()));
		}
		return peers;
	}

	@Override
	public StorageFactory storage() {
		return this.factory;
	}

	@Override
	public void close() {
		this.factory.close();
	}

}
