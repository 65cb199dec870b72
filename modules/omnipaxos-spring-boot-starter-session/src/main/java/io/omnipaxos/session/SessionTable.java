package io.omnipaxos.session;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.node.state.internal.FewEvents;
import org.jspecify.annotations.Nullable;

/** The replicated state: all sessions by their IDs. Times are milliseconds since 1970. */
final class SessionTable implements FewEvents {

	/** A sweep reads all sessions, so there is a pause between two. */
	private static final long SWEEP_PAUSE = 5000;

	/** The pause while further sessions have expired. */
	private static final long SHORT_PAUSE = 500;

	/** Sessions that one command ends. Their events take a third of their room. */
	private static final int MAX_SWEPT = 2000;

	private final Map<String, StoredSession> ofUsers = new LinkedHashMap<>();

	/** The least recently used is first. */
	private final Map<String, StoredSession> anonymous = new LinkedHashMap<>();

	private long sizeOfUsers;

	private long sizeOfAnonymous;

	private long nextSweep = StoredSession.NEVER;

	static StateType<SessionTable> type() {
		return StateType.of(SessionTable.class, Save.class, Touch.class, Delete.class, Sweep.class)
			.publishing(Ended.class)
			.named("omnipaxos.sessions");
	}

	/** About 6,000 events. */
	@Override
	public long roomForEvents() {
		return 1 << 20;
	}

	@Nullable StoredSession get(String id) {
		return this.ofUsers.getOrDefault(id, this.anonymous.get(id));
	}

	Map<String, StoredSession> of(String principal) {
		return this.ofUsers.entrySet()
			.stream()
			.filter((session) -> session.getValue().principal().equals(principal))
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	long size() {
		return this.sizeOfUsers + this.sizeOfAnonymous;
	}

	/** A session that has expired stays ended, also before it is swept. */
	private @Nullable StoredSession live(String id, Applied at) {
		StoredSession session = get(id);
		return (session != null && session.end() > at.time().toEpochMilli()) ? session : null;
	}

	private void replace(String previousId, String id, StoredSession session) {
		remove(previousId);
		(session.principal().isEmpty() ? this.anonymous : this.ofUsers).put(id, session);
		count(session, 1);
	}

	private boolean remove(String id) {
		StoredSession session = get(id);
		if (session != null) {
			(session.principal().isEmpty() ? this.anonymous : this.ofUsers).remove(id);
			count(session, -1);
		}
		return session != null;
	}

	private void count(StoredSession session, int sign) {
		if (session.principal().isEmpty()) {
			this.sizeOfAnonymous += sign * session.size();
		}
		else {
			this.sizeOfUsers += sign * session.size();
		}
	}

	private boolean end(String id, boolean expired, Applied at) {
		boolean removed = remove(id);
		if (removed) {
			at.publish(new Ended(id, expired, at.time().toEpochMilli()));
		}
		return removed;
	}

	/**
	 * Drops anonymous sessions, except one. After a limit was lowered, it takes turns.
	 */
	private void shrinkTo(long limit, String spared, Applied at) {
		for (int dropped = 0; size() > limit && dropped < MAX_SWEPT; dropped++) {
			Optional<String> oldest = this.anonymous.keySet().stream().filter((id) -> !id.equals(spared)).findFirst();
			if (oldest.isEmpty()) {
				return;
			}
			end(oldest.get(), true, at);
		}
	}

	private Stream<Map.Entry<String, StoredSession>> all() {
		return Stream.concat(this.ofUsers.entrySet().stream(), this.anonymous.entrySet().stream());
	}

	private void sweepAt(long time, long pause, Applied at) {
		long due = Math.max(time, at.time().toEpochMilli() + pause);
		if (due < this.nextSweep) {
			this.nextSweep = due;
			at.later("sweep", Instant.ofEpochMilli(due), new Sweep());
		}
	}

	record Ended(String id, boolean expired, long time) {
	}

	enum Outcome {

		SAVED, ENDED, FULL

	}

	/**
	 * What one request has changed.
	 *
	 * @param timeout new timeout, if it has changed
	 * @param principal new principal, if it may have changed
	 */
	record Changes(long created, long accessed, @Nullable Long timeout, @Nullable String principal,
			Map<String, byte[]> set, List<String> removed) {

		private StoredSession applyTo(StoredSession old) {
			Map<String, byte[]> attributes = new TreeMap<>(old.attributes());
			attributes.putAll(this.set);
			this.removed.forEach(attributes::remove);
			return new StoredSession(old.created(), Math.max(old.accessed(), this.accessed),
					(this.timeout != null) ? this.timeout : old.timeout(),
					(this.principal != null) ? this.principal : old.principal(), attributes);
		}

	}

	/**
	 * Saves changes, and gives the session an ID.
	 *
	 * @param storedId its ID so far, or {@code null} if it is new
	 * @param limit maximum size of all sessions. It is part of the command, so that all
	 * instances use the same one
	 */
	record Save(String id, @Nullable String storedId, Changes changes,
			long limit) implements Command<SessionTable, Outcome> {

		@Override
		public Outcome applyTo(SessionTable table, Applied at) {
			StoredSession old = (this.storedId != null) ? table.live(this.storedId, at)
					: new StoredSession(this.changes.created(), this.changes.accessed(), -1, "", Map.of());
			if (old == null) {
				return Outcome.ENDED;
			}
			StoredSession next = this.changes.applyTo(old);
			long others = table.sizeOfUsers - (old.principal().isEmpty() ? 0 : old.size());
			if (others + next.size() > this.limit && (this.storedId == null || next.size() > old.size())) {
				return Outcome.FULL;
			}
			table.replace((this.storedId != null) ? this.storedId : this.id, this.id, next);
			table.shrinkTo(this.limit, this.id, at);
			table.sweepAt(next.end(), SWEEP_PAUSE, at);
			return Outcome.SAVED;
		}

	}

	/** The times of the last accesses that an instance has collected. */
	record Touch(Map<String, Long> accessed) implements Command<SessionTable, Boolean> {

		@Override
		public Boolean applyTo(SessionTable table, Applied at) {
			new TreeMap<>(this.accessed).forEach((id, time) -> {
				StoredSession session = table.live(id, at);
				if (session != null) {
					table.replace(id, id, session.accessedAt(time));
				}
			});
			return true;
		}

	}

	record Delete(String id) implements Command<SessionTable, Boolean> {

		@Override
		public Boolean applyTo(SessionTable table, Applied at) {
			return table.end(this.id, false, at);
		}

	}

	/** Removes the sessions that have expired. */
	record Sweep() implements Command<SessionTable, Boolean> {

		@Override
		public Boolean applyTo(SessionTable table, Applied at) {
			List<String> expired = table.all()
				.filter((session) -> session.getValue().end() <= at.time().toEpochMilli())
				.limit(MAX_SWEPT)
				.map(Map.Entry::getKey)
				.toList();
			expired.forEach((id) -> table.end(id, true, at));
			table.nextSweep = StoredSession.NEVER;
			long first = table.all().mapToLong((session) -> session.getValue().end()).min().orElse(StoredSession.NEVER);
			table.sweepAt(first, (expired.size() == MAX_SWEPT) ? SHORT_PAUSE : SWEEP_PAUSE, at);
			return !expired.isEmpty();
		}

	}

}
