package io.omnipaxos.support.internal.h2;

import java.sql.Connection;
import java.sql.SQLException;

import org.h2.engine.Database;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/**
 * Keeps a file small that can't be protected, with the public methods of H2 alone. Only a
 * sync shows that its chunks are on the disk, so this frees what a sync has made
 * obsolete.
 */
final class SyncedSpace {

	private static final int SYNCS_PER_COMPACTION = 128;

	private SyncedSpace() {
	}

	static void syncAndReclaim(Connection connection, long number) throws SQLException {
		Database database = LocalDatabase.of(connection);
		if (database == null || database.getStore().getMvStore().getAutoCommitDelay() != 0
				|| !H2Space.isAllowed(database.getStore().getMvStore(), database.getSessions(false))) {
			EmbeddedH2.sync(connection);
			return;
		}
		MVStore store = database.getStore().getMvStore();
		// The application may commit at any time. H2 frees nothing that a version in use
		// needs, and this one is about to be synced.
		MVStore.TxCounter synced = store.registerVersionUsage();
		try {
			EmbeddedH2.sync(connection);
			boolean compact = number % SYNCS_PER_COMPACTION == 0;
			store.executeFilestoreOperation(() -> H2Space.free(store, compact));
			if (compact) {
				EmbeddedH2.sync(connection);
			}
		}
		catch (MVStoreException ex) {
			// H2 has closed the database, which its next statement reports as usual.
			EmbeddedH2.sync(connection);
			throw new SQLException(ex.getMessage(), ex);
		}
		finally {
			store.deregisterVersionUsage(synced);
		}
	}

}
