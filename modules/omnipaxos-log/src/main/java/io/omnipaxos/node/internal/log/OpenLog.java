package io.omnipaxos.node.internal.log;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.node.ReplicaStoppedException;
import org.jspecify.annotations.Nullable;

/** Allows any thread to read a storage, and prevents reads after it is closed. */
final class OpenLog implements LogSource, AutoCloseable {

	private final Storage storage;

	private final ReadWriteLock lock = new ReentrantReadWriteLock();

	private boolean closed;

	private volatile @Nullable String damage;

	OpenLog(Storage storage) {
		this.storage = storage;
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		return read(() -> this.storage.entries(from, to, maxBytes));
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		return read(() -> this.storage.snapshot(id, offset, maxBytes));
	}

	@Override
	public @Nullable Path scratchDirectory() {
		return this.storage.scratchDirectory();
	}

	private <R> R read(Supplier<R> reading) {
		this.lock.readLock().lock();
		try {
			if (this.closed) {
				throw new ReplicaStoppedException("The storage of this log is closed");
			}
			return reading.get();
		}
		catch (StorageDamagedException ex) {
			this.damage = ex.getMessage();
			throw ex;
		}
		finally {
			this.lock.readLock().unlock();
		}
	}

	/** Describes the latest damage that a read has met, or returns {@code null}. */
	@Nullable String damage() {
		return this.damage;
	}

	void forgetDamage() {
		this.damage = null;
	}

	/** Stops retries of failed operations, as the log is being closed. */
	void endPatience() {
		this.storage.endPatience();
	}

	/** Waits for reads in progress, and closes the storage. */
	@Override
	public void close() {
		this.lock.writeLock().lock();
		try {
			if (!this.closed) {
				this.closed = true;
				this.storage.close();
			}
		}
		finally {
			this.lock.writeLock().unlock();
		}
	}

}
