package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageUnavailableException;

/** A storage whose free space and availability are controlled by the test. */
public final class ToldStorage extends StorageDecorator {

	/** Whether it is full. */
	public boolean full;

	/** Whether its reads count as non-blocking. */
	public boolean readsAtOnce;

	/** Whether it is unavailable for reads. */
	public boolean away;

	/** Number of attempts to read while it was unavailable. */
	public int readsInVain;

	public ToldStorage(Storage storage) {
		super(storage);
	}

	@Override
	public boolean hasRoom() {
		return !this.full;
	}

	@Override
	public boolean readsAtOnce() {
		return this.readsAtOnce;
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		read();
		return super.entries(from, to, maxBytes);
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		read();
		return super.snapshot(id, offset, maxBytes);
	}

	private void read() {
		if (this.away) {
			this.readsInVain++;
			throw new StorageUnavailableException("no connection to be had", null);
		}
	}

}
