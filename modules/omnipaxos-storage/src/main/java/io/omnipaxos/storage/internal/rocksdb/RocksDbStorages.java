package io.omnipaxos.storage.internal.rocksdb;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.format.NodeIdentity;

/** The logs of a node in a RocksDB database. Thread-safe. */
public final class RocksDbStorages implements StorageFactory {

	private final RocksDbDatabase database;

	private final String cluster;

	private final String storageId;

	private final Set<String> open = ConcurrentHashMap.newKeySet();

	public RocksDbStorages(Path directory, String cluster, NodeId node) {
		this(RocksDbDatabase.open(directory), cluster, node);
	}

	RocksDbStorages(RocksDbDatabase database, String cluster, NodeId node) {
		this.cluster = cluster;
		this.database = database;
		try {
			this.storageId = identify(node).storageId();
		}
		catch (RuntimeException ex) {
			this.database.close();
			throw ex;
		}
	}

	private NodeIdentity identify(NodeId node) {
		byte[] stored = this.database.get(Keys.IDENTITY);
		if (stored == null) {
			NodeIdentity drawn = NodeIdentity.begin(this.cluster, node, false, this.database);
			this.database.write((batch) -> batch.put(this.database.logs(), Keys.IDENTITY, drawn.toBytes()));
			return drawn;
		}
		NodeIdentity found = NodeIdentity.of(stored);
		found.check(this.cluster, node);
		return found;
	}

	private NodeIdentity identity() {
		return NodeIdentity.of(Objects.requireNonNull(this.database.get(Keys.IDENTITY)));
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return "RocksDB in " + this.database;
	}

	@Override
	public String storageId() {
		return this.storageId;
	}

	@Override
	public synchronized Storage open(String log) {
		if (!this.open.add(log)) {
			throw new StorageException("Log %s is open already".formatted(log), null);
		}
		try {
			return new RocksDbStorage(this.database, LogRecord.of(this.database, log), () -> this.open.remove(log));
		}
		catch (RuntimeException ex) {
			this.open.remove(log);
			throw ex;
		}
	}

	@Override
	public Set<String> usedLogs() {
		return this.database.iterate(this.database.logs(), LogRecord::used);
	}

	@Override
	public boolean hasLog(String log) {
		return this.database.get(Keys.log(log)) != null;
	}

	@Override
	public Map<String, Integer> knownLogs() {
		return this.database.iterate(this.database.logs(), (iterator) -> {
			Map<String, Integer> logs = new HashMap<>();
			for (iterator.seek(Keys.known("")); iterator.isValid() && Keys.isOfKnown(iterator.key()); iterator.next()) {
				logs.put(Keys.nameOfKnown(iterator.key()), ByteBuffer.wrap(iterator.value()).getInt());
			}
			return logs;
		});
	}

	@Override
	public void rememberLogs(Map<String, Integer> logs) {
		this.database.write((batch) -> {
			for (Map.Entry<String, Integer> log : logs.entrySet()) {
				batch.put(this.database.logs(), Keys.known(log.getKey()),
						ByteBuffer.allocate(Integer.BYTES).putInt(log.getValue()).array());
			}
		});
	}

	@Override
	public OptionalInt formatLevel() {
		return OptionalInt.of(identity().formatLevel());
	}

	@Override
	public void storeFormatLevel(int level) {
		byte[] raised = identity().withFormatLevel(level).toBytes();
		this.database.write((batch) -> batch.put(this.database.logs(), Keys.IDENTITY, raised));
	}

	@Override
	public PeerStorageIds peersIn(int configurationId) {
		return new StoredPeers(this.database, this.cluster, configurationId);
	}

	/** Closes the database. Storages that are still open fail from now on. */
	@Override
	public void close() {
		this.database.close();
	}

	private record StoredPeers(RocksDbDatabase database, String cluster,
			int configurationId) implements PeerStorageIds {

		@Override
		public Optional<String> peerStorageId(NodeId peer) {
			return Optional.ofNullable(this.database.get(Keys.peer(this.configurationId, peer)))
				.map((stored) -> NodeIdentity.of(stored).storageId());
		}

		@Override
		public void rememberPeer(NodeId peer, String storageId) {
			byte[] identity = new NodeIdentity(this.cluster, peer, storageId).toBytes();
			this.database
				.write((batch) -> batch.put(this.database.logs(), Keys.peer(this.configurationId, peer), identity));
		}

	}

}
