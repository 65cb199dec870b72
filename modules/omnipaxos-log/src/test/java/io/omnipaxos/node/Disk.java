package io.omnipaxos.node;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;

/** Is noticed when it is missing, unlike a storage that is known to be in memory. */
class Disk extends StorageFactoryDecorator {

	private final String id = "disk " + System.nanoTime();

	Disk() {
		super(new MemoryStorageFactory("disk", System.currentTimeMillis()));
	}

	@Override
	public String storageId() {
		return this.id;
	}

}
