package io.omnipaxos.node.lock;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;

import io.omnipaxos.node.internal.inspect.HeldLocks;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

/**
 * The holders of all locks. A session is one run of a node: its lease covers all locks
 * that it holds, and ends with a scheduled command that each renewal postpones. The same
 * applies to the separate lease of a single lock.
 */
final class LockTable {

	/** Holds a lock that was released before its minimum time. */
	private static final long NONE = 0;

	private final Map<String, Grant> grants = new HashMap<>();

	/** Names of the locks that each session holds. */
	private final Map<Long, Set<String>> sessions = new HashMap<>();

	/**
	 * Index at which each session was renewed last, as seen by this node. Not part of the
	 * state.
	 */
	private final transient Map<Long, Long> renewals = new HashMap<>();

	/** Returns whether another node holds a lock, and has renewed it since an index. */
	boolean isHeldByOther(String name, LongPredicate own, long since) {
		Grant held = this.grants.get(name);
		return held != null && !own.test(held.session()) && this.renewals.getOrDefault(held.session(), -1L) >= since;
	}

	List<HeldLocks.Held> held(LongPredicate own) {
		return this.grants.entrySet().stream().map((lock) -> {
			Grant grant = lock.getValue();
			return new HeldLocks.Held(lock.getKey(), grant.session(), own.test(grant.session()), grant.since());
		}).toList();
	}

	boolean isFree(String name) {
		return !this.grants.containsKey(name);
	}

	private void renew(long session, long millis, Applied at) {
		this.renewals.put(session, at.index());
		at.later("session/" + session, Duration.ofMillis(millis), new EndSession(session));
	}

	private void setLease(String name, Grant grant, long millis, Applied at) {
		if (millis > 0) {
			at.later("lock/" + grant.token(), Duration.ofMillis(millis), new EndLease(name, grant.token()));
		}
	}

	/**
	 * Frees a lock, immediately or after its minimum time. Its session no longer holds
	 * it.
	 */
	private void free(String name, Grant grant, Applied at) {
		long rest = grant.restAt(at.time());
		if (rest > 0) {
			this.grants.put(name, new Grant(grant.token(), NONE, NONE, at.time(), rest));
			setLease(name, grant, rest, at);
		}
		else {
			this.grants.remove(name);
			at.cancelLater("lock/" + grant.token());
		}
	}

	private void leave(Grant grant, String name, Applied at) {
		Set<String> names = this.sessions.getOrDefault(grant.session(), new TreeSet<>());
		names.remove(name);
		if (names.isEmpty() && this.sessions.remove(grant.session()) != null) {
			at.cancelLater("session/" + grant.session());
		}
	}

	/**
	 * A lock that is taken.
	 *
	 * @param token identifies it in this table
	 * @param session session that holds it
	 * @param ticket number within the session
	 * @param since time when it was acquired or extended
	 * @param atLeastMillis minimum time until it is free
	 */
	record Grant(long token, long session, long ticket, Instant since, long atLeastMillis) {

		/** Returns the time until it is free. The clock may have been set back. */
		long restAt(Instant time) {
			return this.atLeastMillis - Math.max(0, Duration.between(this.since, time).toMillis());
		}

		boolean isOf(long otherSession, long otherTicket) {
			return this.session == otherSession && this.ticket == otherTicket;
		}

	}

	/**
	 * Result of an attempt.
	 *
	 * @param granted whether the lock was free
	 * @param next fencing token if the lock was free, which is never 0, the initial value
	 * of resources; otherwise the index after that of the attempt
	 */
	record Taken(boolean granted, long next) {
	}

	/**
	 * Acquires a lock if it is free, and renews the session.
	 *
	 * @param sessionMillis lease of the session
	 * @param atLeastMillis minimum time until the lock is free
	 * @param leaseMillis maximum time for which it is held, or zero for the duration of
	 * the session
	 */
	record Take(String name, long session, long ticket, long sessionMillis, long atLeastMillis,
			long leaseMillis) implements Command<LockTable, Taken> {

		@Override
		public Taken applyTo(LockTable table, Applied at) {
			long next = at.index() + 1;
			if (!table.isFree(this.name)) {
				return new Taken(false, next);
			}
			Grant grant = new Grant(next, this.session, this.ticket, at.time(), this.atLeastMillis);
			table.grants.put(this.name, grant);
			table.sessions.computeIfAbsent(this.session, (session) -> new TreeSet<>()).add(this.name);
			table.renew(this.session, this.sessionMillis, at);
			table.setLease(this.name, grant, this.leaseMillis, at);
			return new Taken(true, at.token());
		}

	}

	/** Renews a session, and returns whether it still holds a lock. */
	record Renew(long session, long sessionMillis) implements Command<LockTable, Boolean> {

		@Override
		public Boolean applyTo(LockTable table, Applied at) {
			boolean holding = table.sessions.containsKey(this.session);
			if (holding) {
				table.renew(this.session, this.sessionMillis, at);
			}
			return holding;
		}

	}

	/** Starts a new lease of a lock, and returns whether it was still held. */
	record Extend(String name, long session, long ticket, long atLeastMillis,
			long leaseMillis) implements Command<LockTable, Boolean> {

		@Override
		public Boolean applyTo(LockTable table, Applied at) {
			Grant held = table.grants.get(this.name);
			if (held == null || !held.isOf(this.session, this.ticket)) {
				return false;
			}
			table.grants.put(this.name,
					new Grant(held.token(), this.session, this.ticket, at.time(), this.atLeastMillis));
			table.setLease(this.name, held, this.leaseMillis, at);
			return true;
		}

	}

	/** Releases a lock, and returns whether it was held. */
	record Release(String name, long session, long ticket) implements Command<LockTable, Boolean> {

		@Override
		public Boolean applyTo(LockTable table, Applied at) {
			Grant held = table.grants.get(this.name);
			if (held == null || !held.isOf(this.session, this.ticket)) {
				return false;
			}
			table.leave(held, this.name, at);
			table.free(this.name, held, at);
			return true;
		}

	}

	/** The lease of a lock has ended. */
	record EndLease(String name, long token) implements Command<LockTable, Boolean> {

		@Override
		public Boolean applyTo(LockTable table, Applied at) {
			Grant held = table.grants.get(this.name);
			if (held == null || held.token() != this.token) {
				return false;
			}
			table.leave(held, this.name, at);
			table.grants.remove(this.name);
			return true;
		}

	}

	/** The lease of a session has ended, or it releases all its locks. */
	record EndSession(long session) implements Command<LockTable, Integer> {

		@Override
		public Integer applyTo(LockTable table, Applied at) {
			table.renewals.remove(this.session);
			Set<String> names = table.sessions.remove(this.session);
			if (names == null) {
				return 0;
			}
			at.cancelLater("session/" + this.session);
			names.forEach((name) -> {
				Grant held = table.grants.get(name);
				if (held != null) {
					table.free(name, held, at);
				}
			});
			return names.size();
		}

	}

}
