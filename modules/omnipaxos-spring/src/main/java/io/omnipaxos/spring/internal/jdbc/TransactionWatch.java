package io.omnipaxos.spring.internal.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.jdbc.Sessions.Session;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ends transactions whose instance or connection has fallen silent, however long they may
 * take otherwise. It sends nothing on their connections, which the application's code
 * uses.
 * <p>
 * While a data source has long transactions, its watch has a separate connection, on
 * which it {@linkplain Sessions vouches} for them in rounds. The server ends that session
 * if the process freezes. A watch whose transactions are blocked ends the sessions for
 * which no watch vouches. It also aborts a connection whose driver waits for an answer
 * that the server is not working on.
 */
final class TransactionWatch {

	private static final Logger logger = LoggerFactory.getLogger(TransactionWatch.class);

	private static final Duration ROUND = Duration.ofSeconds(1);

	/** Shorter transactions are not worth a connection. */
	private static final Duration LONG = Duration.ofSeconds(2);

	/** A suspicion has to last so many rounds, as another watch may be reconnecting. */
	private static final int ROUNDS = 4;

	/** Steps and projections share a watch, which ends when they have no transaction. */
	private static final IdentityHashMap<DataSource, TransactionWatch> RUNNING = new IdentityHashMap<>();

	private final Target target;

	/** Since when each thread waits for a connection. */
	private final Map<Thread, Long> waiting = new ConcurrentHashMap<>();

	private final Set<WatchedTransaction> open = ConcurrentHashMap.newKeySet();

	/** The sessions whose connections were closed since the last round. */
	private final Set<Long> lost = ConcurrentHashMap.newKeySet();

	/**
	 * Until when a transaction that has given up waiting for a lock counts as blocked.
	 */
	private volatile long blockedUntil = System.nanoTime();

	/** For how many rounds in a row each session has been orphaned. */
	private Map<Long, Integer> orphans = Map.of();

	private @Nullable WatchConnection connection;

	private boolean warned;

	private TransactionWatch(Target target) {
		this.target = target;
	}

	/**
	 * Watches a transaction until it ends.
	 * @param lockedOut whether it repeats one that has given up waiting for a lock
	 */
	static void add(Target target, WatchedTransaction transaction, boolean lockedOut) {
		synchronized (RUNNING) {
			TransactionWatch watch = of(target);
			watch.open.add(transaction);
			if (lockedOut) {
				watch.blockedUntil = System.nanoTime() + LONG.plus(ROUND).toNanos();
			}
		}
	}

	/**
	 * Watches a thread that needs a connection. A frozen instance, and those that wait
	 * for its locks, may have all connections of the pool or of a pooler.
	 * @return what ends the wait
	 */
	static Runnable addWait(Target target) {
		synchronized (RUNNING) {
			TransactionWatch watch = of(target);
			Thread thread = Thread.currentThread();
			watch.waiting.put(thread, System.nanoTime());
			return () -> watch.waiting.remove(thread);
		}
	}

	/**
	 * Ends a session whose connection was closed during a transaction. MySQL only notices
	 * that after the statement, while the pool opens the next connection.
	 */
	static void addLost(Target target, long session) {
		synchronized (RUNNING) {
			of(target).lost.add(session);
		}
	}

	private static TransactionWatch of(Target target) {
		return RUNNING.computeIfAbsent(target.pool(), (first) -> {
			TransactionWatch watch = new TransactionWatch(target);
			watch.schedule();
			return watch;
		});
	}

	private void schedule() {
		CompletableFuture.delayedExecutor(ROUND.toMillis(), TimeUnit.MILLISECONDS, Background.CALLS)
			.execute(this::round);
	}

	private void round() {
		boolean blocked = System.nanoTime() - this.blockedUntil < 0;
		boolean starved = this.waiting.values()
			.stream()
			.anyMatch((since) -> System.nanoTime() - since > LONG.toNanos());
		try {
			this.open.removeIf(WatchedTransaction::hasEnded);
			List<WatchedTransaction> old = this.open.stream().filter((one) -> one.isOlderThan(LONG)).toList();
			Set<Long> closed = Set.copyOf(this.lost);
			this.lost.removeAll(closed);
			if (old.isEmpty() && closed.isEmpty() && !blocked && !starved) {
				disconnect();
			}
			else {
				check(old, closed, blocked, starved);
			}
		}
		catch (SQLException | RuntimeException ex) {
			boolean warns = !this.warned && !this.open.isEmpty();
			logger.atLevel(warns ? Level.WARN : Level.DEBUG)
				.log("This instance can't check on its long steps and projections, which needs one more connection to the"
						+ " database. If that lasts, another instance may roll them back, and they are retried: {}",
						ex.toString());
			this.warned |= warns;
			disconnect();
		}
		finally {
			continueIfNeeded();
		}
	}

	private void continueIfNeeded() {
		synchronized (RUNNING) {
			if (this.open.isEmpty() && this.waiting.isEmpty() && this.lost.isEmpty() && this.connection == null) {
				RUNNING.remove(this.target.pool());
			}
			else {
				schedule();
			}
		}
	}

	private void check(List<WatchedTransaction> old, Set<Long> closed, boolean lockedOut, boolean starved)
			throws SQLException {
		if (this.connection == null) {
			this.connection = WatchConnection.open(this.target.connections(), this.target.sessions());
		}
		WatchConnection watch = this.connection;
		Map<Long, Session> all = watch
			.vouchFor(old.stream().map(WatchedTransaction::session).collect(Collectors.toSet()));
		List<WatchedTransaction> silent = new ArrayList<>();
		List<WatchedTransaction> blocked = new ArrayList<>();
		for (WatchedTransaction transaction : old) {
			Session session = all.get(transaction.session());
			if (transaction.countSilence(session) >= ROUNDS) {
				silent.add(transaction);
			}
			else if (session != null && session.blocked()) {
				blocked.add(transaction);
			}
		}
		if (!silent.isEmpty()) {
			// Connections fall silent together, and each would keep the lock in turn.
			blocked.stream().filter((one) -> one.isOlderThan(Sessions.SILENCE)).forEach(silent::add);
			abort(watch, silent, all);
		}
		old.forEach((own) -> all.remove(own.session()));
		endLost(watch, closed, all.values());
		// In a full pooler, the watch of a living instance may lack its connection, too.
		boolean suspect = this.target.bypass() != null || all.values().stream().anyMatch(Session::blocked);
		checkOthers(watch, all.values(), lockedOut || !blocked.isEmpty() || (starved && suspect));
	}

	private void abort(WatchConnection watch, List<WatchedTransaction> silent, Map<Long, Session> all) {
		logger.warn("Connections to the database have fallen silent. {} are closed, and their work is retried",
				silent.size());
		for (WatchedTransaction transaction : silent) {
			Session session = all.get(transaction.session());
			if (!transaction.hasEnded() && session != null && session.marked()) {
				end(watch, session.id());
			}
			this.open.remove(transaction);
			// MariaDB's driver first waits until the statement has reached its socket
			// timeout.
			Background.CALLS.execute(transaction::abort);
		}
	}

	/** After a fail-over, another client may have the ID of a session. */
	private static void endLost(WatchConnection watch, Set<Long> closed, Collection<Session> others) {
		others.stream()
			.filter((one) -> closed.contains(one.id()) && one.marked() && !one.vouched() && !one.idle())
			.forEach((one) -> end(watch, one.id()));
	}

	private void checkOthers(WatchConnection watch, Collection<Session> others, boolean blocked) {
		this.orphans = others.stream()
			.filter(Session::isOrphaned)
			.collect(Collectors.toMap(Session::id, (one) -> this.orphans.getOrDefault(one.id(), 0) + 1));
		for (Map.Entry<Long, Integer> orphan : this.orphans.entrySet()) {
			if (blocked && orphan.getValue() >= ROUNDS) {
				orphan.setValue(0);
				end(watch, orphan.getKey());
			}
		}
	}

	private static void end(WatchConnection watch, long session) {
		try {
			watch.end(session);
			logger.warn("Ended the session {} of the database, whose instance or connection has fallen silent in a step"
					+ " or projection. Its transaction is rolled back", session);
		}
		catch (SQLException ex) {
			logger.warn("The session {} of the database has fallen silent in a step or projection. End it, if it still"
					+ " exists, because this instance can't: {}", session, ex.getMessage());
		}
	}

	private void disconnect() {
		WatchConnection closing = this.connection;
		this.connection = null;
		this.orphans = Map.of();
		try {
			if (closing != null) {
				closing.close();
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The connection of the watch was lost, and its locks with it", ex);
		}
	}

	/**
	 * The database of a watch.
	 *
	 * @param bypass the way of the logs to the same server, if they have their own URL
	 */
	record Target(DataSource pool, @Nullable DataSource bypass, Sessions sessions) {

		DataSource connections() {
			return (this.bypass != null) ? this.bypass : OwnConnections.toServerOf(this.pool);
		}

	}

}
