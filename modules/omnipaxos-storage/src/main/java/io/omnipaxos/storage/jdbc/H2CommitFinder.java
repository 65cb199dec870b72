package io.omnipaxos.storage.jdbc;

import io.omnipaxos.storage.internal.jdbc.LastCommits;
import org.h2.api.DatabaseEventListener;

/**
 * Makes H2 search for the last commits of a file each time before it opens it. It is
 * enabled by {@code ;DATABASE_EVENT_LISTENER='io.omnipaxos.storage.jdbc.H2CommitFinder'}
 * in the URL, for which the user needs admin rights.
 *
 * @see H2Recovery
 */
public final class H2CommitFinder implements DatabaseEventListener {

	/** Creates a listener. Called by H2. */
	public H2CommitFinder() {
	}

	@Override
	public void init(String url) {
		LastCommits.findLastCommitsBeforeOpening(url);
	}

}
