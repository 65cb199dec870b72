package io.omnipaxos.node.internal.shared;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.internal.log.MemoryLimit;
import io.omnipaxos.node.internal.log.RegularSnapshots;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage;

/** Opens the copies of shared logs in the memory of this instance. */
final class LocalLogs extends StorageFactoryDecorator implements MemoryLimit {

	private final Map<String, LocalLog> opened = new ConcurrentSkipListMap<>();

	private final Supplier<SharedStorage> connections;

	private final long maxBytes;

	LocalLogs(StorageFactory memory, Supplier<SharedStorage> connections) {
		super(memory);
		this.maxBytes = RegularSnapshots.room(memory, 1);
		this.connections = connections;
	}

	@Override
	public Storage open(String log) {
		LocalLog local = new LocalLog(super.open(log));
		this.opened.put(log, local);
		return local;
	}

	@Override
	public long maxBytes() {
		return this.maxBytes;
	}

	Map<String, LocalLog> opened() {
		return this.opened;
	}

	/** Returns the logs with data in the shared storage, or none while it is down. */
	@Override
	public Set<String> usedLogs() {
		try (SharedStorage storage = this.connections.get()) {
			return storage.logs()
				.values()
				.stream()
				.filter(storage::isUsed)
				.map(SharedLog::name)
				.collect(Collectors.toSet());
		}
		catch (StorageUnavailableException ex) {
			return Set.of();
		}
	}

	@Override
	public boolean hasLog(String log) {
		try (SharedStorage storage = this.connections.get()) {
			return storage.logs().containsKey(log);
		}
		catch (StorageUnavailableException ex) {
			return true;
		}
	}

	@Override
	public String toString() {
		return SharedTransport.VOTER_NAME;
	}

}
