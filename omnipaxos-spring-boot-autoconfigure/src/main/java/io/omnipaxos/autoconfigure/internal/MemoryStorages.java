package io.omnipaxos.autoconfigure.internal;

import java.util.UUID;

import io.omnipaxos.core.storage.MemoryStorageFactory;

/** Creates storages in memory. */
public final class MemoryStorages {

	private MemoryStorages() {
	}

	/** Returns an empty storage with an identity that no other has. */
	public static MemoryStorageFactory create(long maxBytes) {
		return new MemoryStorageFactory(UUID.randomUUID().toString(), System.currentTimeMillis(), maxBytes);
	}

}
