package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Paid;
import io.omnipaxos.spring.event.Seats.Rush;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A projection, an effect and a lock on three nodes, and another application on one of
 * their databases, under random faults from a seed.
 */
@Tag("long")
class HistoryTests {

	private static final int SECONDS = Effort.times(60);

	private static final long SEED = Long.getLong("omnipaxos.events.seed", System.nanoTime());

	private static final int NODES = 3;

	/** After this number of commands in a short time, the state drops older events. */
	private static final int RUSHES = 11;

	private static volatile boolean faulty;

	/** Ends all waits, because nothing after the first finding counts. */
	private static volatile CountDownLatch found = new CountDownLatch(1);

	private final Random random = new Random(SEED);

	private final Queue<String> wrong = new ConcurrentLinkedQueue<>();

	private final AtomicReference<ClusterLock> holder = new AtomicReference<>();

	private final AtomicInteger grants = new AtomicInteger();

	@Test
	void eachEventCountsOnceInH2() {
		run(database("jdbc:h2:mem:history-1;DB_CLOSE_DELAY=-1"), database("jdbc:h2:mem:history-2;DB_CLOSE_DELAY=-1"));
	}

	@Test
	void eachEventCountsOnceInPostgreSql() {
		Assumptions.assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		String url = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();
		JdbcTemplate server = new JdbcTemplate(database(url));
		server.execute("CREATE SCHEMA one");
		server.execute("CREATE SCHEMA two");
		run(database(url + "&currentSchema=one"), database(url + "&currentSchema=two"));
	}

	private static DataSource database(String url) {
		return new DriverManagerDataSource(url);
	}

	/** Two nodes share a database, as does the other application. */
	private void run(DataSource shared, DataSource own) {
		System.out.println("-Domnipaxos.events.seed=" + SEED);
		HistoryTables first = new HistoryTables(shared);
		HistoryTables second = new HistoryTables(own);
		faulty = true;
		found = new CountDownLatch(1);
		try (HistoryCluster cluster = new HistoryCluster("shop", List.of(first, first, second), Bookings.class,
				Bank.class)) {
			// The first application with the position may start over.
			cluster.tables().forEach((tables) -> Awaitility.await().ignoreExceptions().until(tables::copy));
			try (HistoryCluster other = new HistoryCluster("cinema", List.of(first), OtherBookings.class)) {
				run(cluster, other);
				// A node that restarts would notice an earlier failover in any case.
				cluster.tables().forEach((tables) -> Awaitility.await().until(() -> onDatabase(tables::putBack)));
				for (int i = 0; i < NODES; i++) {
					awaitReplay(cluster.at(i).seats());
				}
				check(cluster, "booked");
				check(other, "booked_elsewhere");
				awaitPayments(cluster);
				assertThat(this.wrong).isEmpty();
				System.out.printf("%s seats, %s grants of the lock, started over %s times%n", customers(cluster).size(),
						this.grants, Bookings.startedOver);
			}
		}
	}

	private void run(HistoryCluster cluster, HistoryCluster other) {
		List<Thread> clients = new ArrayList<>();
		for (int i = 0; i < NODES; i++) {
			clients.add(client(cluster, i));
			clients.add(holder(cluster, i));
		}
		clients.add(client(other, 0));
		cause(cluster, other);
		faulty = false;
		clients.forEach(HistoryTests::join);
	}

	private void cause(HistoryCluster cluster, HistoryCluster other) {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
		while (System.nanoTime() < end && this.wrong.isEmpty()) {
			cause(this.random.nextInt(12), cluster, this.random.nextInt(NODES), other);
			pause(1000);
		}
		cluster.network.healAll();
		cluster.setClock(0, Duration.ZERO);
	}

	private void cause(int fault, HistoryCluster cluster, int node, HistoryCluster other) {
		int next = (node + 1) % NODES;
		switch (fault) {
			case 0, 1 -> {
				cluster.kill(node);
				pause(3000);
				cluster.start(node);
			}
			case 2 -> {
				cluster.at(node).close();
				pause(3000);
				cluster.start(node);
			}
			case 3 -> {
				cluster.network.isolate(HistoryCluster.pid(node));
				pause(5000);
				cluster.network.healAll();
			}
			case 4 -> {
				cluster.network.cut(HistoryCluster.pid(node), HistoryCluster.pid(next));
				pause(5000);
				cluster.network.healAll();
			}
			case 5 -> holdUp(cluster.at(node), "payment", () -> pause(1000));
			case 6 -> holdUp(cluster.at(node), "bookings", () -> rush(cluster.at(next)));
			case 7 -> cluster.at(node).seats().log().snapshot(false);
			case 8 -> onDatabase(cluster.tables(node)::copy);
			case 9 -> onDatabase(cluster.tables(node)::putBack);
			case 10 -> setClocks(cluster);
			default -> {
				other.kill(0);
				other.start(0);
			}
		}
	}

	/** Sets each clock, and so also that of the leader, which counts the leases. */
	private void setClocks(HistoryCluster cluster) {
		for (int i = 0; i < NODES; i++) {
			cluster.setClock(i, Duration.ofSeconds(this.random.nextInt(-90, 90)));
			pause(2000);
		}
	}

	private void pause(int most) {
		awaitFinding(this.random.nextInt(most));
	}

	private static void awaitFinding(long millis) {
		try {
			found.await(millis, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void report(String finding) {
		this.wrong.add(finding);
		found.countDown();
	}

	private static void holdUp(ProjectingApplication application, String listener, Runnable meanwhile) {
		ReplicatedLog<?> log = application.seats().log();
		log.pause(listener);
		meanwhile.run();
		log.resume(listener);
	}

	private void rush(ProjectingApplication application) {
		for (int i = 0; i < RUSHES; i++) {
			application.seats().submit(new Rush(10_000));
		}
		pause(3000);
	}

	/**
	 * A projection may have locked the tables for too long: then this does not happen.
	 */
	private static boolean onDatabase(Runnable action) {
		try {
			action.run();
			return true;
		}
		catch (DataAccessException | TransactionException ex) {
			System.out.println("Not done: " + ex.getMessage());
			return false;
		}
	}

	private static Thread client(HistoryCluster cluster, int node) {
		AtomicInteger seats = new AtomicInteger();
		return repeat(() -> {
			awaitFinding(ThreadLocalRandom.current().nextInt(60));
			String seat = node + "/" + seats.incrementAndGet();
			cluster.at(node).seats().submit(new Book(seat, "Ann")).get(3, TimeUnit.SECONDS);
		});
	}

	private Thread holder(HistoryCluster cluster, int node) {
		return repeat(() -> {
			ClusterLocks locks = cluster.at(node).bean(ClusterLocks.class);
			CompletableFuture<ClusterLock> asked = locks.lock("resource");
			try (ClusterLock lock = asked.get(Patience.SECONDS, TimeUnit.SECONDS)) {
				compare(lock);
				awaitFinding((ThreadLocalRandom.current().nextInt(10) == 0) ? 3000 : 10);
			}
			finally {
				asked.cancel(false);
			}
		});
	}

	/** Asks the later holder before and after the previous one. */
	private synchronized void compare(ClusterLock lock) {
		if (!lock.isHeld()) {
			return;
		}
		ClusterLock before = this.holder.getAndSet(lock);
		if (before != null && before.isHeld() && lock.isHeld()) {
			report("Two have the lock: %s and %s".formatted(before, lock));
		}
		if (before != null && before.token() >= lock.token()) {
			report("%s has a token that is not above that of %s".formatted(lock, before));
		}
		this.grants.incrementAndGet();
	}

	private static Thread repeat(Step step) {
		Thread thread = new Thread(() -> {
			while (faulty) {
				try {
					step.run();
				}
				// The node may have stopped, or have no quorum.
				catch (Exception ex) {
					awaitFinding(50);
				}
			}
		});
		thread.setDaemon(true);
		thread.start();
		return thread;
	}

	private static void join(Thread thread) {
		try {
			thread.join();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * The seed decides how many rushes a restarted node applies again, so the time limit
	 * is for each step, and not for the whole replay.
	 */
	private static void awaitReplay(Replicated<Seats> seats) {
		long end = Awaitility.await()
			.ignoreExceptions()
			.until(() -> answer(seats.log().readBarrier()), Objects::nonNull);
		long applied = seats.status().applied();
		while (applied < end) {
			long before = applied;
			applied = Awaitility.await().until(seats::status, (status) -> status.applied() > before).applied();
		}
	}

	/** At the last seat, each projection detects what its database has lost. */
	private static void check(HistoryCluster cluster, String table) {
		Awaitility.await()
			.ignoreExceptions()
			.until(() -> answer(cluster.at(0).seats().submit("last", new Book("last", "Ann"))) >= 0);
		Set<String> booked = customers(cluster);
		cluster.tables()
			.forEach((
					tables) -> Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(() -> {
						assertThat(tables.seats(table).collect(Collectors.toSet())).isEqualTo(booked);
						assertThat(tables.seats(table)).doesNotHaveDuplicates();
						assertThat(tables.indexes(table)).isSorted();
					}));
	}

	private static void awaitPayments(HistoryCluster cluster) {
		// It may not have been resumed if there was no quorum.
		cluster.at(0).seats().log().resume("payment");
		Map<String, Integer> once = customers(cluster).stream().collect(Collectors.toMap((seat) -> seat, (seat) -> 1));
		Awaitility.await()
			.atMost(Duration.ofMinutes(2))
			.untilAsserted(() -> assertThat(answer(cluster.at(0).seats().read(Seats::payments))).isEqualTo(once));
	}

	private static Set<String> customers(HistoryCluster cluster) {
		return answer(cluster.at(0).seats().read(Seats::customers)).keySet();
	}

	private static <T> T answer(CompletableFuture<T> future) {
		return future.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
	}

	private static void maybeThrow(int in) {
		if (faulty && ThreadLocalRandom.current().nextInt(in) == 0) {
			throw new IllegalStateException("At random");
		}
	}

	private interface Step {

		void run() throws Exception;

	}

	@Projection(name = "bookings")
	static class Bookings {

		static final AtomicInteger startedOver = new AtomicInteger();

		private final JdbcTemplate tables;

		Bookings(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(List<Event<Booked>> events) {
			maybeThrow(40);
			events.forEach((event) -> this.tables.update("INSERT INTO booked (event, seat) VALUES (?, ?)", event.key(),
					event.value().seat()));
			maybeThrow(40);
		}

		@StartOver
		void startOver(Seats seats) {
			this.tables.update("DELETE FROM booked");
			maybeThrow(3);
			this.tables.batchUpdate("INSERT INTO booked (seat) VALUES (?)",
					seats.customers().keySet().stream().map((seat) -> new Object[] { seat }).toList());
			startedOver.incrementAndGet();
		}

	}

	@Projection(name = "bookings")
	static class OtherBookings {

		private final JdbcTemplate tables;

		OtherBookings(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(Event<Booked> event) {
			this.tables.update("INSERT INTO booked_elsewhere (event, seat) VALUES (?, ?)", event.key(),
					event.value().seat());
		}

	}

	static class Bank {

		@Effect(name = "payment", atOnce = 4)
		Paid pay(Booked event) {
			maybeThrow(200);
			if (ThreadLocalRandom.current().nextInt(100) == 0) {
				awaitFinding(ThreadLocalRandom.current().nextInt(3000));
			}
			return new Paid(event.seat());
		}

	}

}
