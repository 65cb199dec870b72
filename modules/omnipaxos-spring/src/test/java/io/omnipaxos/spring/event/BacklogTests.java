package io.omnipaxos.spring.event;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.spring.event.JpaProjectionTests.Ticket;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.test.internal.Patience;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** A projection that starts on a log with entries. */
class BacklogTests {

	private final MemoryStorageFactory storage = new MemoryStorageFactory("data", 0);

	private final DataSource database = ProjectingApplication.database("backlog-" + UUID.randomUUID());

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	@Test
	@Tag("full")
	void anEntrySeesNoStaleEntityOfThePreviousOne() {
		append(10, 0, 10);
		try (ProjectingApplication application = start(JpaProjectionTests.Factory.class,
				JpaProjectionTests.Manager.class, Shelves.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
			assertThat(this.jdbc.queryForList("SELECT customer FROM ticket", String.class)).containsExactly("10");
		}
	}

	@Test
	void methodsForSingleEventsTakeTurnsEntryByEntry() {
		append(1, 2, 3);
		try (ProjectingApplication application = start(TwoMethods.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
			assertThat(application.bean(TwoMethods.class).calls).containsExactly(1, 1, 2, 2, 3, 3);
		}
	}

	@Test
	void aListStaysWholeNextToAMethodForSingleEvents() {
		append(1, 2, 3);
		try (ProjectingApplication application = start(SingleAndList.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
			assertThat(application.bean(SingleAndList.class).sizes).containsExactlyInAnyOrder(1, 1, 1, 3);
		}
	}

	@Test
	void aStartReadsNoEntryBeforeTheCheckpoint() {
		append(1, 2, 3);
		try (ProjectingApplication application = start()) {
			List<LogEntry<Order>> received = new CopyOnWriteArrayList<>();
			LogListener<Order> listener = PlainLogs.resuming(received::add,
					() -> received.isEmpty() ? OptionalLong.empty() : OptionalLong.of(2));
			application.orders().readBarrier().join();
			application.orders().follow(0, listener).reached(3).join();
			assertThat(received).containsExactly(new LogEntry.Trimmed<>(0), new LogEntry.Trimmed<>(2),
					new LogEntry.Decided<>(2, new Order("book", 3)));
		}
	}

	@Test
	@Tag("full")
	void aStopCommitsWhatALongBatchHasDoneAndSkipsNothing() {
		append(IntStream.range(0, 2000).toArray());
		Slow slow;
		try (ProjectingApplication application = start(Slow.class)) {
			slow = application.bean(Slow.class);
			await().until(() -> slow.thread.get() != null);
		}
		assertThat(slow.thread.get().isAlive()).isFalse();
		assertThat(position()).isEqualTo(slow.calls.get()).isLessThan(2000);
		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_skipped_event")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { Slow.class, SlowWithList.class })
	@Tag("full")
	void aStopLetsABatchOfSomeSecondsEnd(Class<? extends Slow> projection) {
		append(IntStream.range(0, 150).toArray());
		try (ProjectingApplication application = start(projection)) {
			await().until(() -> application.bean(projection).calls.get() > 0);
		}
		assertThat(position()).isEqualTo(150);
	}

	@Test
	@Tag("full")
	void aCallbackBeforeTheCommitStillChangesTheEntityOfItsEntry() {
		append(1, 2, 3);
		try (ProjectingApplication application = start(JpaProjectionTests.Factory.class,
				JpaProjectionTests.Manager.class, Completing.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
			assertThat(this.jdbc.queryForList("SELECT customer FROM ticket", String.class)).containsExactly("complete",
					"complete", "complete");
			assertThat(application.bean(Completing.class).calls).containsExactly(1, 2, 3);
			assertThat(position()).isEqualTo(3);
		}
	}

	@Test
	@Tag("full")
	void aCallbackBeforeTheCommitStillHasTheProxyOfItsEntry() {
		append(1, 2, 3);
		try (ProjectingApplication application = start(JpaProjectionTests.Factory.class,
				JpaProjectionTests.Manager.class, Referring.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
			assertThat(application.bean(Referring.class).attached).containsExactly(true, true, true);
		}
	}

	@Test
	@Tag("full")
	void aTableWhoseRowsAreOnlyInACopyAnswersNoQuery(@TempDir Path directory) {
		DataSource file = new DriverManagerDataSource(
				"jdbc:h2:%s;DB_CLOSE_DELAY=-1".formatted(directory.resolve("own")));
		JdbcTemplate tables = new JdbcTemplate(file);
		append(1);
		try (ProjectingApplication application = new ProjectingApplication(this.storage, file, TwoMethods.class)) {
			application.bean(Projections.class).catchUp("backlog", Patience.LIMIT);
		}
		tables.execute("CREATE TABLE stock_COPY_3_0 AS SELECT 1 a, 2 b; CREATE TABLE stock (a INT)");
		try (ProjectingApplication application = new ProjectingApplication(this.storage, file, TwoMethods.class)) {
			await().untilAsserted(() -> assertThatThrownBy(
					() -> application.bean(Projections.class).catchUp("backlog", Duration.ofMillis(200)))
				.hasMessageContaining("only in STOCK_COPY_3_0"));
		}
		tables.execute("SHUTDOWN");
	}

	private long position() {
		return this.jdbc.queryForObject("SELECT next_index FROM omnipaxos_projection", Long.class);
	}

	private void append(int... counts) {
		try (ProjectingApplication application = start()) {
			application.orders()
				.appendAll(IntStream.of(counts).mapToObj((count) -> new Order("book", count)).toList())
				.join();
		}
	}

	private ProjectingApplication start(Class<?>... beans) {
		return new ProjectingApplication(this.storage, this.database, beans);
	}

	@Projection(name = "backlog")
	static class Shelves {

		private final EntityManager entities;

		Shelves(EntityManagerFactory factory) {
			this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		}

		@OnEvents
		void on(Order order) {
			if (order.count() > 0) {
				this.entities.merge(new Ticket(order.item(), String.valueOf(order.count())));
			}
			else {
				this.entities.createQuery("UPDATE ticket SET customer = 'sold out'").executeUpdate();
			}
		}

	}

	@Projection(name = "backlog")
	static class Completing {

		final List<Integer> calls = new CopyOnWriteArrayList<>();

		private final EntityManager entities;

		Completing(EntityManagerFactory factory) {
			this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		}

		@OnEvents
		void on(Order order) {
			this.calls.add(order.count());
			Ticket ticket = this.entities.merge(new Ticket("ticket " + order.count(), "new"));
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					ticket.customer = "complete";
				}

			});
		}

	}

	@Projection(name = "backlog")
	static class Referring {

		final List<Boolean> attached = new CopyOnWriteArrayList<>();

		private final EntityManager entities;

		Referring(EntityManagerFactory factory) {
			this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		}

		@OnEvents
		void on(Order order) {
			Ticket ticket = this.entities.getReference(Ticket.class, "ticket " + order.count());
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					Referring.this.attached.add(Referring.this.entities.contains(ticket));
				}

			});
		}

	}

	@Projection(name = "backlog")
	static class TwoMethods {

		final List<Integer> calls = new CopyOnWriteArrayList<>();

		@OnEvents
		void one(Order order) {
			this.calls.add(order.count());
		}

		@OnEvents
		void other(Order order) {
			this.calls.add(order.count());
		}

	}

	@Projection(name = "backlog")
	static class SingleAndList {

		final List<Integer> sizes = new CopyOnWriteArrayList<>();

		@OnEvents
		void one(Order order) {
			this.sizes.add(1);
		}

		@OnEvents
		void all(List<Order> orders) {
			this.sizes.add(orders.size());
		}

	}

	@Projection(name = "backlog", attempts = 1, skip = true)
	static class Slow {

		final AtomicReference<Thread> thread = new AtomicReference<>();

		final AtomicLong calls = new AtomicLong();

		@OnEvents
		void on(Order order) {
			this.thread.set(Thread.currentThread());
			this.calls.incrementAndGet();
			LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
		}

	}

	@Projection(name = "backlog")
	static class SlowWithList extends Slow {

		@OnEvents
		void all(List<Order> orders) {
		}

	}

}
