package io.omnipaxos.session;

import java.util.List;
import java.util.stream.Stream;

/**
 * The IDs of a session. An old one finds nothing, but requests that were running when it
 * was replaced still save and log out with it.
 *
 * @param all the oldest is first
 * @param old how many of them were replaced
 */
record SessionIds(List<String> all, int old) {

	/** Bounds a session whose ID changes with each request. */
	private static final int KEPT = 100;

	static SessionIds of(String id) {
		return new SessionIds(List.of(id), 0);
	}

	/** After a double login there are two, as the browser may keep either. */
	List<String> current() {
		return this.all.subList(this.old, this.all.size());
	}

	String newest() {
		return this.all.get(this.all.size() - 1);
	}

	SessionIds replacedBy(String id) {
		return new SessionIds(this.all, this.all.size()).and(id);
	}

	SessionIds and(String id) {
		int dropped = (this.all.size() < KEPT) ? 0 : 1;
		return new SessionIds(Stream.concat(this.all.stream().skip(dropped), Stream.of(id)).toList(),
				Math.max(0, this.old - dropped));
	}

}
