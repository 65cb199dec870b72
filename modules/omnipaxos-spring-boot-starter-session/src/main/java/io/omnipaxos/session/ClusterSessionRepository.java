package io.omnipaxos.session;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.session.SessionTable.Delete;
import io.omnipaxos.session.SessionTable.Outcome;
import io.omnipaxos.session.SessionTable.Save;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSession;
import org.springframework.session.SessionIdGenerator;
import org.springframework.util.unit.DataSize;

/**
 * Spring Session's way to the sessions in the replicated state. Reads are linearizable: a
 * local read could miss a login or a logout. Thread-safe.
 */
final class ClusterSessionRepository implements FindByIndexNameSessionRepository<ClusterSession>, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ClusterSessionRepository.class);

	private final TableCalls table;

	private final Accesses accesses;

	private final AttributeCodec codec;

	private final SessionIdGenerator ids;

	private final Set<String> beans;

	private final Duration timeout;

	private final DataSize maxSize;

	/** Keeps the warning from being repeated for each request. */
	private final AtomicBoolean full = new AtomicBoolean();

	ClusterSessionRepository(Replicated<SessionTable> table, AttributeCodec codec, SessionIdGenerator ids,
			Set<String> beans, Duration timeout, DataSize maxSize) {
		this.table = new TableCalls(table);
		this.accesses = new Accesses(this.table);
		this.codec = codec;
		this.ids = ids;
		this.beans = beans;
		this.timeout = timeout;
		this.maxSize = maxSize;
	}

	TableCalls calls() {
		return this.table;
	}

	@Override
	public ClusterSession createSession() {
		MapSession session = new MapSession(this.ids);
		session.setSessionIdGenerator(this.ids);
		ClusterSession created = new ClusterSession(session, null, Map.of(), this.codec, this.beans, this.accesses);
		created.setMaxInactiveInterval(this.timeout);
		return created;
	}

	@Override
	public @Nullable ClusterSession findById(String id) {
		return RequestFilter.found().computeIfAbsent(id, this::read).orElse(null);
	}

	/**
	 * Ends a session that can't be read here. Otherwise a logout would find nothing to
	 * end, and leave the user logged in at the instances of another release.
	 */
	private Optional<ClusterSession> read(String id) {
		StoredSession stored = this.table.read((sessions) -> Optional.ofNullable(sessions.get(id))).orElse(null);
		if (stored == null || hasExpired(stored)) {
			return Optional.empty();
		}
		ClusterSession session = open(id, stored);
		if (session == null) {
			this.table.submit(new Delete(id));
		}
		return Optional.ofNullable(session);
	}

	private static boolean hasExpired(StoredSession stored) {
		return stored.end() <= System.currentTimeMillis();
	}

	@Override
	public Map<String, ClusterSession> findByIndexNameAndIndexValue(String index, String value) {
		Map<String, ClusterSession> found = new HashMap<>();
		if (PRINCIPAL_NAME_INDEX_NAME.equals(index)) {
			this.table.read((sessions) -> sessions.of(value))
				.forEach((newest, stored) -> found.computeIfAbsent(idInRequest(stored).orElse(newest),
						(id) -> hasExpired(stored) ? null : open(id, stored)));
		}
		return found;
	}

	/**
	 * A request must recognize its own session, also if another one has changed the ID.
	 * Otherwise a limit of sessions per user would end it at a double login.
	 */
	private static Optional<String> idInRequest(StoredSession stored) {
		Map<String, Optional<ClusterSession>> found = RequestFilter.found();
		return stored.ids()
			.all()
			.stream()
			.filter((id) -> found.getOrDefault(id, Optional.empty()).isPresent())
			.findFirst();
	}

	/**
	 * Returns {@code null} if an attribute can't be read: that may be the one that
	 * restricts the user.
	 */
	private @Nullable ClusterSession open(String id, StoredSession stored) {
		MapSession session = new MapSession(id);
		session.setSessionIdGenerator(this.ids);
		session.setCreationTime(Instant.ofEpochMilli(stored.created()));
		session.setLastAccessedTime(Instant.ofEpochMilli(stored.accessed()));
		session.setMaxInactiveInterval(
				(stored.timeout() < 0) ? Duration.ofSeconds(-1) : Duration.ofMillis(stored.timeout()));
		for (Map.Entry<String, byte[]> attribute : stored.attributes().entrySet()) {
			Object value = this.codec.decode(attribute.getKey(), attribute.getValue());
			if (value == null) {
				return null;
			}
			session.setAttribute(attribute.getKey(), value);
		}
		return new ClusterSession(session, id, stored.attributes(), this.codec, this.beans, this.accesses);
	}

	@Override
	public void save(ClusterSession session) {
		synchronized (session) {
			Changes changes = session.changes();
			if (changes == null) {
				return;
			}
			String storedId = session.storedId();
			Outcome outcome = this.table.submit(new Save(session.getId(), storedId, changes, this.maxSize.toBytes()));
			if (outcome == Outcome.FULL) {
				throw noRoom();
			}
			session.saved(changes);
			if (storedId != null) {
				RequestFilter.found().put(storedId, Optional.empty());
			}
			// Also if it has ended: otherwise Spring Session may send its ID again.
			RequestFilter.found().put(session.getId(), Optional.of(session));
		}
	}

	private SessionsUnavailableException noRoom() {
		String message = "A session was refused, because those of logged-in users fill the limit of %s bytes."
			.formatted(this.maxSize.toBytes()) + " Raise 'omnipaxos.session.max-size', or shorten the timeout";
		if (!this.full.getAndSet(true)) {
			logger.warn("{}", message);
		}
		return new SessionsUnavailableException(message, null);
	}

	/**
	 * The request may have given the session an ID that the cluster does not know yet.
	 */
	@Override
	public void deleteById(String id) {
		Map<String, Optional<ClusterSession>> found = RequestFilter.found();
		String storedId = found.values()
			.stream()
			.flatMap(Optional::stream)
			.filter((session) -> session.getId().equals(id))
			.findFirst()
			.map(ClusterSession::storedId)
			.orElse(id);
		this.table.submit(new Delete(storedId));
		found.put(storedId, Optional.empty());
	}

	@Override
	public void close() {
		this.accesses.close();
	}

}
