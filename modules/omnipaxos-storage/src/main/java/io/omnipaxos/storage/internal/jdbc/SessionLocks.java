package io.omnipaxos.storage.internal.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Attendance;

/**
 * Attendance as locks that the server releases with their session: one for each
 * connection of an instance. No statement waits for them.
 */
final class SessionLocks implements Attendance {

	/** An earlier session keeps the lock until the server notices that it has ended. */
	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final NodeId self;

	private final Line line;

	private final SessionFeature<State> feature;

	SessionLocks(KeptConnection connection, String cluster, NodeId self, Line line) {
		this.self = self;
		this.line = line;
		this.feature = new SessionFeature<>(connection,
				"This instance can't lock its sessions, so only leases show that an instance has crashed",
				(session) -> setUp(session, cluster));
	}

	private static Optional<State> setUp(Session session, String cluster) throws SQLException {
		Statements sql = switch (session.sql()) {
			case POSTGRESQL -> PostgreSqlDriver.ownsSession(session.connection()) ? Statements.POSTGRESQL : null;
			case MYSQL -> Statements.MYSQL;
			case H2 -> null;
		};
		return (sql != null) ? Optional.of(new State(sql, SharedSchema.scope(session, cluster))) : Optional.empty();
	}

	@Override
	public void attend() {
		this.feature.use(this::lock);
	}

	private boolean lock(Session session, State state) throws SQLException {
		if (!state.locked && System.nanoTime() - state.lockAt >= 0) {
			state.lockAt = System.nanoTime() + RETRY_NANOS;
			long key = state.key(this.self, this.line);
			session.lent().changeSession((connection) -> {
				state.locked = Sql.isTrue(connection, state.sql.lock.formatted(key));
				return state.locked ? List.of(state.sql.unlock.formatted(key)) : List.of();
			});
		}
		return state.locked;
	}

	@Override
	public Set<NodeId> absent(List<NodeId> instances) {
		return this.feature.use((session, state) -> absent(session, state, instances)).orElse(Set.of());
	}

	private Set<NodeId> absent(Session session, State state, List<NodeId> instances) throws SQLException {
		state.seen.retainAll(instances);
		if (instances.isEmpty() || !lock(session, state)) {
			return Set.of();
		}
		String own = state.sql.isOwn.formatted(state.key(this.self, this.line));
		String query = instances.stream().map(state::isAbsent).collect(Collectors.joining(", ", "select ", ", " + own));
		return Sql.row(session.connection(), query, (row) -> state.take(instances, row));
	}

	/** What one session holds, and has seen. */
	private static final class State {

		private final Statements sql;

		private final long scope;

		private final Set<NodeId> seen = new HashSet<>();

		private boolean locked;

		private long lockAt = System.nanoTime();

		State(Statements sql, long scope) {
			this.sql = sql;
			this.scope = scope;
		}

		/** The keys are negative, and those of appends positive. */
		long key(NodeId instance, Line line) {
			return (this.scope + 2 * instance.value() + ((line == Line.LOGS) ? 0 : 1)) | Long.MIN_VALUE;
		}

		String isAbsent(NodeId instance) {
			return Stream.of(Line.values())
				.map((line) -> this.sql.isFree.formatted(key(instance, line)))
				.collect(Collectors.joining(" and "));
		}

		@SuppressWarnings("MixedMutabilityReturnType")
		Set<NodeId> take(List<NodeId> instances, ResultSet row) throws SQLException {
			this.locked = row.getBoolean(instances.size() + 1);
			if (!this.locked) {
				// A proxy has moved this connection to another session.
				this.seen.clear();
				return Set.of();
			}
			Set<NodeId> absent = new HashSet<>();
			for (int i = 0; i < instances.size(); i++) {
				(row.getBoolean(i + 1) ? absent : this.seen).add(instances.get(i));
			}
			absent.retainAll(this.seen);
			return absent;
		}

	}

	/** Statements and conditions, each for the key of a lock. */
	private enum Statements {

		/** The test takes a shared lock, so that two tests don't see each other. */
		POSTGRESQL("select pg_try_advisory_lock(%s)", "select pg_advisory_unlock(%s)",
				"pg_try_advisory_xact_lock_shared(%s)", "true"),

		MYSQL("select get_lock('omnipaxos%s', 0)", "select release_lock('omnipaxos%s')", "is_free_lock('omnipaxos%s')",
				"is_used_lock('omnipaxos%s') = connection_id()");

		private final String lock;

		private final String unlock;

		private final String isFree;

		private final String isOwn;

		Statements(String lock, String unlock, String isFree, String isOwn) {
			this.lock = lock;
			this.unlock = unlock;
			this.isFree = isFree;
			this.isOwn = isOwn;
		}

	}

}
