package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageDecorator;

/** A storage in memory whose reads count as blocking. */
public final class OnDisk extends StorageDecorator {

	public OnDisk(MemoryStorage storage) {
		super(storage);
	}

	@Override
	public boolean readsAtOnce() {
		return false;
	}

}
