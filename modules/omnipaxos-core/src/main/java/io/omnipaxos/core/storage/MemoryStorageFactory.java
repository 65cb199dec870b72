package io.omnipaxos.core.storage;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;

/**
 * Opens storages in memory. A log that is closed and opened again by the same factory
 * keeps its contents, which are lost together with the factory. Thread-safe.
 */
public final class MemoryStorageFactory implements StorageFactory {

	private final String storageId;

	private final long lastSession;

	private final MemoryBudget budget;

	private final Map<String, MemoryStorage> storages = new ConcurrentHashMap<>();

	private final Set<String> open = ConcurrentHashMap.newKeySet();

	private final Map<Integer, PeerStorageIds> peers = new ConcurrentHashMap<>();

	private volatile Map<String, Integer> knownLogs = Map.of();

	/**
	 * Creates a factory with empty storages, a new identity, and a limit of
	 * {@link #defaultMaxBytes()}. A simulation that has to be repeatable needs another
	 * constructor.
	 */
	public MemoryStorageFactory() {
		this(UUID.randomUUID().toString(), System.currentTimeMillis());
	}

	/**
	 * Creates a factory with empty storages and a limit of {@link #defaultMaxBytes()}.
	 * @param id identity of the data, as in the other constructor
	 * @param lastSession last session of the node, as in the other constructor
	 */
	public MemoryStorageFactory(String id, long lastSession) {
		this(id, lastSession, defaultMaxBytes());
	}

	/**
	 * Creates a factory with empty storages.
	 * @param id identity of the data, which has to change whenever they are lost, such as
	 * a random UUID. It gets the prefix {@value StorageFactory#IN_MEMORY_ID_PREFIX}
	 * @param lastSession session after which the node continues, so that its proposals do
	 * not repeat ids, for example the start time in milliseconds; zero for a node that
	 * never ran
	 * @param maxBytes total size of the entries in all logs, as counted by
	 * {@link Entry#size()}, above which the storages {@linkplain Storage#hasRoom have no
	 * room} for more
	 */
	public MemoryStorageFactory(String id, long lastSession, long maxBytes) {
		this.storageId = IN_MEMORY_ID_PREFIX + id;
		this.lastSession = lastSession;
		this.budget = new MemoryBudget(maxBytes);
	}

	/**
	 * Returns a third of the heap. Short entries, and entries above half a mebibyte in a
	 * small heap, take nearly twice their size.
	 */
	public static long defaultMaxBytes() {
		return Runtime.getRuntime().maxMemory() / 3;
	}

	/** Returns the limit of the entries in all logs, in bytes. */
	public long maxBytes() {
		return this.budget.limit();
	}

	@Override
	public String storageId() {
		return this.storageId;
	}

	@Override
	public Storage open(String log) {
		if (!this.open.add(log)) {
			throw new StorageException("Log %s is open already".formatted(log), null);
		}
		return this.storages.computeIfAbsent(log,
				(name) -> new MemoryStorage(this.lastSession, this.budget, () -> this.open.remove(name)));
	}

	@Override
	public Set<String> usedLogs() {
		return this.storages.entrySet()
			.stream()
			.filter((log) -> log.getValue().isUsed())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	@Override
	public Map<String, Integer> knownLogs() {
		return this.knownLogs;
	}

	@Override
	public void rememberLogs(Map<String, Integer> logs) {
		this.knownLogs = Map.copyOf(logs);
	}

	@Override
	public PeerStorageIds peersIn(int configurationId) {
		return this.peers.computeIfAbsent(configurationId, (id) -> new MemoryPeers(new ConcurrentHashMap<>()));
	}

	/** Does nothing. The storages exist as long as the factory is referenced. */
	@Override
	public void close() {
	}

	private record MemoryPeers(Map<NodeId, String> ids) implements PeerStorageIds {

		@Override
		public Optional<String> peerStorageId(NodeId peer) {
			return Optional.ofNullable(this.ids.get(peer));
		}

		@Override
		public void rememberPeer(NodeId peer, String storageId) {
			this.ids.put(peer, storageId);
		}

	}

}
