package io.omnipaxos.storage.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;

import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the file of an H2 database in this process small.
 * <p>
 * H2 writes each commit as a chunk of all changed pages. It does not know when a chunk
 * has reached the disk, so it keeps each one for its retention time, 45 seconds. With a
 * shorter time, it would overwrite chunks that the last synced commit still needs. We do
 * know: a chunk that a synced commit has made obsolete is freed at once, and the
 * retention time stays in force for all others.
 * <p>
 * A single page that is still in use keeps its whole chunk. Without a write delay, H2 has
 * no thread that moves such pages together, so that is done here, too.
 */
final class H2Space {

	private static final int SYNCS_PER_COMPACTION = 128;

	/** Pages are moved while less than this part of all chunks is in use. */
	private static final int FILL_PERCENT = 50;

	private static final int MOVED_BYTES = 1 << 20;

	private H2Space() {
	}

	/**
	 * Forces all commits to the disk, and frees the space that they have made obsolete.
	 * @param number counts the calls for this database
	 * @throws LinkageError if this version of H2 lacks the means
	 */
	static void syncAndReclaim(Connection connection, long number) throws SQLException {
		MVStore store = storeOf(connection);
		if (store == null) {
			Sql.change(connection, H2Dialect.SYNC);
			return;
		}
		// The application may commit at any time. H2 frees nothing that a version in use
		// needs, and this one is about to be synced.
		MVStore.TxCounter synced = store.registerVersionUsage();
		try {
			Sql.change(connection, H2Dialect.SYNC);
			withoutRetention(store, store.getFileStore()::dropUnusedChunks);
			if (number % SYNCS_PER_COMPACTION == 0) {
				withoutRetention(store, () -> store.compact(FILL_PERCENT, MOVED_BYTES));
				Sql.change(connection, H2Dialect.SYNC);
			}
		}
		catch (MVStoreException ex) {
			// H2 has closed the database, which its next statement reports as usual.
			Sql.change(connection, H2Dialect.SYNC);
			throw new SQLException(ex.getMessage(), ex);
		}
		finally {
			store.deregisterVersionUsage(synced);
		}
	}

	/**
	 * Returns {@code null} for a server, during H2's own backup, and if the user has set
	 * a write delay, a longer retention time, lazy queries, or that no space is reused.
	 */
	private static @Nullable MVStore storeOf(Connection connection) throws SQLException {
		if (!connection.isWrapperFor(JdbcConnection.class)
				|| !(connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session)) {
			return null;
		}
		MVStore store;
		try {
			// A lazy query registers no version. Only the retention time keeps its rows.
			if (Arrays.stream(session.getDatabase().getSessions(false)).anyMatch(SessionLocal::isLazyQueryExecution)) {
				return null;
			}
			store = session.getDatabase().getStore().getMvStore();
		}
		catch (DbException closed) {
			throw closed.getSQLException();
		}
		FileStore<?> file = store.getFileStore();
		return (file != null && file.isSpaceReused() && file.getAutoCommitDelay() == 0
				&& file.getRetentionTime() <= file.getDefaultRetentionTime()) ? store : null;
	}

	/** No commit can run meanwhile, so none sees the changed setting. */
	private static void withoutRetention(MVStore store, Runnable operation) {
		store.executeFilestoreOperation(() -> {
			int retention = store.getRetentionTime();
			store.setRetentionTime(0);
			try {
				operation.run();
			}
			finally {
				store.setRetentionTime(retention);
			}
		});
	}

}
