package io.omnipaxos.support.internal.h2;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import org.h2.mvstore.MVStore;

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

	/** Is empty unless the database is a file that this process writes. */
	public static Optional<DeferredCommits> of(Connection connection) throws SQLException {
		return Optional.ofNullable(LocalDatabase.of(connection))
			.map((database) -> new DeferredCommits(database.getStore().getMvStore()));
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
