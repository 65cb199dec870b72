package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;

import org.h2.message.DbException;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/**
 * The file of a database in this process, which can be synced without a connection, and
 * with any write delay. {@code CHECKPOINT SYNC} would miss a commit that H2's background
 * writer has taken, and not yet written. Thread-safe.
 */
public final class OpenFile {

	private final MVStore store;

	private final ReentrantLock lock;

	private final Method shutdownExecutors;

	private volatile long syncedVersion = -1;

	OpenFile(MVStore store, ReentrantLock lock, Method shutdownExecutors) {
		this.store = store;
		this.lock = lock;
		this.shutdownExecutors = shutdownExecutors;
	}

	/** Returns whether the file is open, and may have changed since the last sync. */
	public boolean hasChanged() {
		return (this.store.hasUnsavedChanges() || this.store.getCurrentVersion() != this.syncedVersion)
				&& !this.store.isClosed();
	}

	/**
	 * Forces all commits to the disk. The thread must not be interrupted, because H2 then
	 * stops waiting for its writer.
	 * @throws SQLException also if a failure has closed the file
	 */
	public void sync() throws SQLException {
		try {
			long version = write();
			this.store.sync();
			if (this.store.getPanicException() != null) {
				throw this.store.getPanicException();
			}
			this.syncedVersion = version;
		}
		catch (MVStoreException ex) {
			// Without a pool, H2 shuts down after each connection, which syncs too.
			if (!this.store.isClosed() || !this.store.getFileStore().getStoreHeader().containsKey(H2File.CLEAN)) {
				throw DbException.toSQLException(ex);
			}
		}
	}

	/** Writes all commits, and returns their version. */
	private long write() {
		this.lock.lock();
		try {
			endPipeline();
			this.store.commit();
			return this.store.getCurrentVersion();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Completes the pending writes, and lets each thread write its own commits from now
	 * on, including the background writer. With a write delay, H2 passes them through two
	 * further threads. In version 2.5, a commit can then need the previous chunk without
	 * listing it, so that a crash leaves an unreadable file. A new write delay starts
	 * those threads again.
	 */
	void endPipeline() {
		this.lock.lock();
		try {
			this.shutdownExecutors.invoke(this.store.getFileStore());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
		finally {
			this.lock.unlock();
		}
	}

}
