package io.omnipaxos.support.internal.h2;

import java.sql.Connection;
import java.sql.SQLException;

import org.h2.engine.Database;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread commit to a protected database without writing its file. Other sessions
 * see such a commit at once, and it reaches the file with the next commit that is not
 * deferred. So a crash only undoes the latest ones, and each of them as a whole.
 */
public final class DeferredCommits {

	private static final ThreadLocal<MVStore> deferring = new ThreadLocal<>();

	private final MVStore store;

	private DeferredCommits(MVStore store) {
		this.store = store;
	}

	/** Returns {@code null} unless the database is a file that this process writes. */
	public static @Nullable DeferredCommits of(Connection connection) throws SQLException {
		Database database = LocalDatabase.of(connection);
		return (database != null) ? new DeferredCommits(database.getStore().getMvStore()) : null;
	}

	/** Defers this thread's commits to that database, until it calls {@link #end}. */
	public void begin() {
		deferring.set(this.store);
	}

	public static void end() {
		deferring.remove();
	}

	static boolean areOn(MVStore store) {
		return store.equals(deferring.get());
	}

}
