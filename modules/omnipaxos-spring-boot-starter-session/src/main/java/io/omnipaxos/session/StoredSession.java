package io.omnipaxos.session;

import java.util.Map;

/**
 * A session in the replicated state. It is never changed, so a query may return it. Times
 * are milliseconds.
 *
 * @param accessed time of the last access, which never decreases
 * @param timeout idle time after which it ends; negative for never
 * @param principal name of the user, or an empty text
 * @param attributes their values as bytes, which no command reads
 */
record StoredSession(SessionIds ids, long created, long accessed, long timeout, String principal,
		Map<String, byte[]> attributes) {

	static final long NEVER = Long.MAX_VALUE;

	/**
	 * What a session, an ID and an attribute take in the heap, apart from their values.
	 */
	private static final int SESSION_BYTES = 400;

	private static final int ID_BYTES = 120;

	private static final int ATTRIBUTE_BYTES = 100;

	long end() {
		return (this.timeout < 0) ? NEVER : this.accessed + this.timeout;
	}

	/** Part of what the commands do, so it can't be changed. */
	long size() {
		long size = SESSION_BYTES + (long) ID_BYTES * this.ids.all().size() + this.principal.length();
		for (Map.Entry<String, byte[]> attribute : this.attributes.entrySet()) {
			size += ATTRIBUTE_BYTES + attribute.getKey().length() + attribute.getValue().length;
		}
		return size;
	}

	StoredSession accessedAt(long time) {
		return new StoredSession(this.ids, this.created, Math.max(this.accessed, time), this.timeout, this.principal,
				this.attributes);
	}

}
