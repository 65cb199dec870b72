package io.omnipaxos.node.internal.server;

import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * Begins a new session with a number that no other has had: the time. A node that has
 * lost its data, or was restored from a backup, would otherwise count the same sessions
 * again. It would take decided entries of its previous life for its own appends, and two
 * histories of a log could not be told apart.
 * <p>
 * The wrapped storage is loaded once, as its contract requires, however many parts of the
 * node need its initial state.
 */
final class FirstSession extends StorageDecorator {

	private final long session;

	private @Nullable StoredState beginning;

	/**
	 * Creates a storage.
	 * @param storage storage to use
	 * @param session number of the last session, if the stored one is lower
	 */
	FirstSession(Storage storage, long session) {
		super(storage);
		this.session = session;
	}

	/**
	 * Uses the time as the last session, and waits until it has passed. The next session
	 * of this node has a later one then, even if it starts immediately on an empty disk.
	 */
	static FirstSession of(Storage storage) {
		long session = System.currentTimeMillis();
		while (System.currentTimeMillis() == session) {
			LockSupport.parkNanos(100_000);
		}
		return new FirstSession(storage, session);
	}

	@Override
	public StoredState load() {
		StoredState known = this.beginning;
		if (known != null) {
			return known;
		}
		StoredState stored = super.load();
		StoredState loaded = (stored.session() >= this.session) ? stored : stored.withSession(this.session);
		this.beginning = loaded;
		return loaded;
	}

}
