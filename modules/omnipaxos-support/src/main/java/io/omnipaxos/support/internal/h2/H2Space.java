package io.omnipaxos.support.internal.h2;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

import io.omnipaxos.support.internal.threads.DaemonThread;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the file of a database small, also under the application's commits.
 * <p>
 * H2 writes each commit as a chunk of all changed pages. It does not know when a chunk
 * has reached the disk, so it keeps each one for its retention time, 45 seconds. With an
 * {@link OrderedChannel}, we do know, and free obsolete chunks much sooner. Without one,
 * each round begins with a sync.
 * <p>
 * A single page that is still in use keeps its whole chunk. Without a write delay, H2 has
 * no thread that moves such pages together, so that is done here, too.
 */
final class H2Space {

	private static final Logger logger = LoggerFactory.getLogger(H2Space.class);

	private static final int BYTES_PER_ROUND = 128 << 10;

	private static final int BYTES_PER_SYNC = 4 << 20;

	private static final int ROUNDS_PER_COMPACTION = 16;

	/** Pages are moved while less than this part of all chunks is in use. */
	private static final int FILL_PERCENT = 50;

	private static final int MOVED_BYTES = 1 << 20;

	private final Database database;

	private final MVStore store;

	private final OpenFile file;

	/** H2 holds this lock while it writes a commit. */
	private final ReentrantLock lock;

	private final BusySessions readers;

	private final boolean ordered;

	private final AtomicLong written = new AtomicLong();

	/** Guarded by the lock of the store. */
	private long rounds;

	H2Space(Database database, OpenFile file, ReentrantLock lock, BusySessions readers, boolean ordered) {
		this.ordered = ordered;
		this.file = file;
		this.readers = readers;
		this.lock = lock;
		this.database = database;
		this.store = database.getStore().getMvStore();
	}

	/** Counts a commit. H2 is in the middle of it, so a round needs another thread. */
	void committed(int bytes) {
		long before = this.written.getAndAdd(bytes);
		int limit = this.ordered ? BYTES_PER_ROUND : BYTES_PER_SYNC;
		if (before < limit && before + bytes >= limit) {
			try {
				DaemonThread.run(this::reclaim);
			}
			catch (OutOfMemoryError ex) {
				this.written.set(0);
				logger.debug("No thread can be started, so the next round reclaims this space", ex);
			}
		}
	}

	private void reclaim() {
		// This locks the database, which H2 does before it locks the store.
		SessionLocal[] sessions = this.database.getSessions(false);
		this.lock.lock();
		try {
			this.written.set(0);
			if (!this.store.isClosed() && isAllowed(this.store, sessions)) {
				this.file.endPipeline();
				if (!this.ordered) {
					this.file.sync();
				}
				long version = this.store.getCurrentVersion();
				round(Math.toIntExact(version - this.readers.oldestVersion(sessions, version)));
			}
		}
		catch (IllegalAccessException | SQLException | RuntimeException ex) {
			logger.warn("Can't reclaim space in {}", this.database.getName(), ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Returns {@code false} during H2's own backup, and if the user has set a longer
	 * retention time, or that no space is reused. A lazy query registers no version, so
	 * only the retention time keeps its rows.
	 */
	static boolean isAllowed(MVStore store, SessionLocal[] sessions) {
		FileStore<?> file = store.getFileStore();
		return file.isSpaceReused() && file.getRetentionTime() <= file.getDefaultRetentionTime()
				&& Arrays.stream(sessions).noneMatch(SessionLocal::isLazyQueryExecution);
	}

	private void round(int versionsInUse) {
		this.store.setVersionsToKeep(OrderedChannel.VERSIONS_TO_KEEP + versionsInUse);
		try {
			free(this.store, ++this.rounds % ROUNDS_PER_COMPACTION == 0);
		}
		finally {
			this.store.setVersionsToKeep(OrderedChannel.VERSIONS_TO_KEEP);
		}
	}

	/** Needs the lock of the store, so that no commit sees the changed setting. */
	static void free(MVStore store, boolean compact) {
		int retention = store.getRetentionTime();
		store.setRetentionTime(0);
		try {
			store.getFileStore().dropUnusedChunks();
			if (compact) {
				store.compact(FILL_PERCENT, MOVED_BYTES);
			}
		}
		finally {
			store.setRetentionTime(retention);
		}
	}

}
