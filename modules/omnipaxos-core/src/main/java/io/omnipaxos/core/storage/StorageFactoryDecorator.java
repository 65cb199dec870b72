package io.omnipaxos.core.storage;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Delegates all calls to another factory. Subclasses override some of them.
 */
public abstract class StorageFactoryDecorator implements StorageFactory {

	private final StorageFactory storages;

	/**
	 * Creates a factory.
	 * @param storages delegate
	 */
	protected StorageFactoryDecorator(StorageFactory storages) {
		this.storages = Objects.requireNonNull(storages);
	}

	@Override
	public String storageId() {
		return this.storages.storageId();
	}

	@Override
	public Storage open(String log) {
		return this.storages.open(log);
	}

	@Override
	public void prepare(Collection<String> logs) {
		this.storages.prepare(logs);
	}

	@Override
	public Set<String> usedLogs() {
		return this.storages.usedLogs();
	}

	@Override
	public boolean hasLog(String log) {
		return this.storages.hasLog(log);
	}

	@Override
	public Map<String, Integer> knownLogs() {
		return this.storages.knownLogs();
	}

	@Override
	public void rememberLogs(Map<String, Integer> logs) {
		this.storages.rememberLogs(logs);
	}

	@Override
	public OptionalInt formatLevel() {
		return this.storages.formatLevel();
	}

	@Override
	public void storeFormatLevel(int level) {
		this.storages.storeFormatLevel(level);
	}

	@Override
	public PeerStorageIds peersIn(int configurationId) {
		return this.storages.peersIn(configurationId);
	}

	@Override
	public void close() {
		this.storages.close();
	}

}
