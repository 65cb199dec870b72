package io.omnipaxos.session;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.session.MapSession;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;

/**
 * The copy of a session that one request has, and what it has changed. Objects are
 * changed in place, and Spring sets again what it has only read. So their bytes tell what
 * has changed, and what has not never replaces the change of another request.
 */
final class ClusterSession implements Session {

	private static final PrincipalNameIndexResolver<Session> PRINCIPALS = new PrincipalNameIndexResolver<>();

	/** A longer timeout is no limit, and could not be scheduled. */
	private static final Duration LONGEST_TIMEOUT = Duration.ofDays(36_500);

	private final MapSession session;

	private final Accesses accesses;

	/**
	 * Names of session-scoped beans, which Spring sets when a request first uses them.
	 */
	private final Set<String> beans;

	private final AttributeCodec codec;

	/** The bytes in the cluster, as far as this copy knows. */
	private final Map<String, byte[]> found;

	/**
	 * The bytes of objects when the request got or saved them. Those in the cluster would
	 * not do: a hash set has others once it has been read.
	 */
	private final Map<String, byte[]> before = new HashMap<>();

	/** What was set or removed since the last save. */
	private final Set<String> assigned = new HashSet<>();

	/** The ID in the cluster, or {@code null} before the first save. */
	private @Nullable String storedId;

	private boolean timeoutChanged;

	private boolean discarded;

	ClusterSession(MapSession session, @Nullable String storedId, Map<String, byte[]> found, AttributeCodec codec,
			Set<String> beans, Accesses accesses) {
		this.session = session;
		this.storedId = storedId;
		this.found = new HashMap<>(found);
		this.codec = codec;
		this.beans = beans;
		this.accesses = accesses;
		this.timeoutChanged = storedId == null;
	}

	synchronized @Nullable String storedId() {
		return this.storedId;
	}

	/** Ends a session before its first save. Returns whether this call has ended it. */
	synchronized boolean discard() {
		if (this.storedId != null || this.discarded) {
			return false;
		}
		this.discarded = true;
		return true;
	}

	/** Returns {@code null} if there is nothing to save. */
	synchronized @Nullable Changes changes() {
		if (this.discarded) {
			return null;
		}
		Map<String, byte[]> set = changedInPlace();
		Map<String, String> expected = new TreeMap<>();
		// Reading an object may fill a field. That must not replace a newer value.
		set.keySet().forEach((name) -> expected.put(name, Changes.digest(this.found.get(name))));
		List<String> removed = new ArrayList<>();
		for (String name : this.assigned) {
			Object value = this.session.getAttribute(name);
			if (value == null) {
				removed.add(name);
				continue;
			}
			byte[] bytes = this.codec.encode(name, value);
			if (!Arrays.equals(bytes, this.before.get(name))) {
				set.put(name, bytes);
				if (isStoredBean(name)) {
					expected.put(name, Changes.PRESENT);
				}
			}
			else if (addsTo(this.found.get(name), bytes)) {
				set.put(name, bytes);
				expected.put(name, Changes.digest(this.found.get(name)));
			}
		}
		if (set.isEmpty() && removed.isEmpty() && !this.timeoutChanged && getId().equals(this.storedId)) {
			return null;
		}
		return new Changes(getCreationTime().toEpochMilli(), getLastAccessedTime().toEpochMilli(),
				this.timeoutChanged ? timeout() : null,
				Objects.requireNonNullElse(PRINCIPALS.resolveIndexValueFor(this.session), ""), set, expected, removed);
	}

	/**
	 * Such a bean counts as assigned, but can only have changed in place. The application
	 * can't set it, so its change yields only to a removal.
	 */
	private boolean isStoredBean(String name) {
		return this.beans.contains(name) && this.found.containsKey(name) && this.before.containsKey(name);
	}

	private Map<String, byte[]> changedInPlace() {
		Map<String, byte[]> changed = new TreeMap<>();
		this.before.forEach((name, old) -> {
			Object value = this.session.getAttribute(name);
			if (value != null && !this.assigned.contains(name)) {
				byte[] bytes = this.codec.peek(name, value);
				// Bytes that differ each time, as encrypted ones do, prove no change.
				if (bytes != null && !Arrays.equals(bytes, old) && Arrays.equals(bytes, this.codec.peek(name, value))) {
					changed.put(name, this.codec.encode(name, value));
				}
			}
		});
		return changed;
	}

	/**
	 * Returns whether a constructor or {@code readObject} may have generated something.
	 * With fewer bytes, it has rather dropped the fields of another release. With as
	 * many, a hash set has another capacity.
	 */
	private static boolean addsTo(byte @Nullable [] found, byte[] bytes) {
		return found == null || bytes.length > found.length;
	}

	synchronized void saved(Changes changes) {
		this.before.putAll(changes.set());
		this.found.putAll(changes.set());
		changes.removed().forEach(this.found::remove);
		this.storedId = getId();
		this.assigned.clear();
		this.timeoutChanged = false;
	}

	private long timeout() {
		Duration timeout = getMaxInactiveInterval();
		return (timeout.isNegative() || timeout.compareTo(LONGEST_TIMEOUT) > 0) ? -1 : timeout.toMillis();
	}

	/** Counts at once, so that the session does not expire during a slow request. */
	@Override
	public synchronized void setLastAccessedTime(Instant time) {
		Instant previous = getLastAccessedTime();
		if (this.storedId != null && time.isAfter(previous)) {
			this.accesses.add(this.storedId, time.toEpochMilli(),
					(timeout() < 0) ? StoredSession.NEVER : previous.toEpochMilli() + timeout());
		}
		this.session.setLastAccessedTime(time);
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public synchronized void setAttribute(String name, @Nullable Object value) {
		Object old = this.session.getAttribute(name);
		if (value != old) {
			this.before.remove(name);
			this.session.setAttribute(name, value);
		}
		if (value != null && old == null && this.beans.contains(name) && !this.found.containsKey(name)) {
			remember(name, value);
		}
		if (value != null || old != null) {
			this.assigned.add(name);
		}
	}

	private void remember(String name, Object value) {
		this.before.computeIfAbsent(name, (same) -> this.codec.peek(name, value));
	}

	@Override
	public void removeAttribute(String name) {
		setAttribute(name, null);
	}

	/** Zero means never, as the servlet specification says. */
	@Override
	public synchronized void setMaxInactiveInterval(Duration interval) {
		Duration next = interval.isZero() ? Duration.ofSeconds(-1) : interval;
		this.timeoutChanged |= !next.equals(getMaxInactiveInterval());
		this.session.setMaxInactiveInterval(next);
	}

	@Override
	public synchronized String changeSessionId() {
		return this.session.changeSessionId();
	}

	@Override
	public synchronized String getId() {
		return this.session.getId();
	}

	@Override
	@SuppressWarnings("TypeParameterUnusedInFormals")
	public synchronized <T> @Nullable T getAttribute(String name) {
		T value = this.session.getAttribute(name);
		if (value != null && !this.assigned.contains(name)) {
			remember(name, value);
			// Spring sets a bean again, but only after the answer.
			if (this.beans.contains(name)) {
				this.assigned.add(name);
			}
		}
		return value;
	}

	@Override
	public synchronized Set<String> getAttributeNames() {
		return this.session.getAttributeNames();
	}

	@Override
	public synchronized Instant getCreationTime() {
		return this.session.getCreationTime();
	}

	@Override
	public synchronized Instant getLastAccessedTime() {
		return this.session.getLastAccessedTime();
	}

	@Override
	public synchronized Duration getMaxInactiveInterval() {
		return this.session.getMaxInactiveInterval();
	}

	@Override
	public synchronized boolean isExpired() {
		return this.session.isExpired();
	}

}
