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

import io.omnipaxos.session.SessionTable.Changes;
import org.jspecify.annotations.Nullable;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSession;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;

/** The copy of a session that one request has, and what it has changed. */
final class ClusterSession implements Session {

	private static final Set<String> PRINCIPAL_ATTRIBUTES = Set.of("SPRING_SECURITY_CONTEXT",
			FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME);

	private static final PrincipalNameIndexResolver<Session> PRINCIPALS = new PrincipalNameIndexResolver<>();

	/** A longer timeout is no limit, and could not be scheduled. */
	private static final Duration LONGEST_TIMEOUT = Duration.ofDays(36_500);

	private final MapSession session;

	private final Accesses accesses;

	/** Names of session-scoped beans, which are changed in place. */
	private final Set<String> beans;

	private final AttributeCodec codec;

	/** The bytes that this copy was read from, except those that it has removed. */
	private final Map<String, byte[]> found;

	/**
	 * The attributes as this copy has read or saved them, where it has to compare. The
	 * bytes in the cluster would not do: a hash set has others once it has been read.
	 */
	private final Map<String, byte[]> stored = new HashMap<>();

	private final Set<String> changed = new HashSet<>();

	/** The ID in the cluster, or {@code null} before the first save. */
	private @Nullable String storedId;

	private boolean timeoutChanged;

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

	/** Returns {@code null} if there is nothing to save. */
	synchronized @Nullable Changes changes() {
		Map<String, byte[]> set = new TreeMap<>();
		List<String> removed = new ArrayList<>();
		for (String name : this.changed) {
			Object value = this.session.getAttribute(name);
			if (value != null) {
				set.put(name, this.codec.encode(name, value));
			}
			else {
				removed.add(name);
			}
		}
		// Spring sets what it has read again, which could undo another request.
		set.entrySet().removeIf((it) -> Arrays.equals(it.getValue(), this.stored.get(it.getKey())));
		if (set.isEmpty() && removed.isEmpty() && !this.timeoutChanged && getId().equals(this.storedId)) {
			return null;
		}
		String principal = PRINCIPAL_ATTRIBUTES.stream()
			.noneMatch((name) -> set.containsKey(name) || removed.contains(name)) ? null
					: Objects.requireNonNullElse(PRINCIPALS.resolveIndexValueFor(this), "");
		return new Changes(getCreationTime().toEpochMilli(), getLastAccessedTime().toEpochMilli(),
				this.timeoutChanged ? timeout() : null, principal, set, removed);
	}

	synchronized void saved(Changes changes) {
		this.stored.putAll(changes.set());
		changes.removed().forEach(this.stored::remove);
		changes.removed().forEach(this.found::remove);
		this.storedId = getId();
		this.changed.clear();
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
	public synchronized void setAttribute(String name, @Nullable Object value) {
		if (value != null && value == this.session.getAttribute(name)) {
			this.stored.computeIfAbsent(name, this::encodeAsFound);
		}
		if (value != null || getAttribute(name) != null) {
			this.session.setAttribute(name, value);
			this.changed.add(name);
		}
	}

	/** Reads the attribute again, as the request may have changed its object. */
	private byte @Nullable [] encodeAsFound(String name) {
		byte[] bytes = this.found.get(name);
		Object value = (bytes != null) ? this.codec.decode(name, bytes) : null;
		return (value != null) ? this.codec.encode(name, value) : null;
	}

	@Override
	public void removeAttribute(String name) {
		setAttribute(name, null);
	}

	@Override
	public synchronized void setMaxInactiveInterval(Duration interval) {
		this.timeoutChanged |= !interval.equals(getMaxInactiveInterval());
		this.session.setMaxInactiveInterval(interval);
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
		if (value != null && this.beans.contains(name) && this.changed.add(name)) {
			this.stored.computeIfAbsent(name, (same) -> this.codec.encode(name, value));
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
