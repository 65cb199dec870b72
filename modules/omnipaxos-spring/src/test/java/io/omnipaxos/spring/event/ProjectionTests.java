package io.omnipaxos.spring.event;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Return;
import io.omnipaxos.spring.event.Seats.Returned;
import io.omnipaxos.spring.event.Seats.Rush;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContextException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Events in tables of the application, each exactly once. */
class ProjectionTests {

	private final DataSource database = ProjectingApplication.database("projections");

	private final JdbcTemplate tables = new JdbcTemplate(this.database);

	private final MemoryStorageFactory storage = new MemoryStorageFactory("data", 0);

	@Test
	void eachEventHasItsEffectOnceThoughMethodsThrowAndNodesRestart() {
		Bookings.failures.set(1);
		try (ProjectingApplication application = start(Bookings.class)) {
			awaitBegun();
			answer(application.seats().submit(new Book("A1", "Ann")));
			answer(application.seats().submit(new Book("A2", "Bob")));
			awaitCustomers("Ann", "Bob");
			assertThat(Bookings.failures).hasNegativeValue();
		}
		try (ProjectingApplication application = start(Bookings.class)) {
			answer(application.seats().submit(new Return("A1")));
			answer(application.seats().submit(new Book("A1", "Cid")));
			awaitCustomers("Bob", "Cid");
		}
		assertThat(positions()).singleElement().satisfies((position) -> assertThat(position).isPositive());
	}

	/** Events do not contain the previous content. */
	@Test
	@Tag("full")
	void startsOverFromACopyOfTheStateWhenItIsNewOrTooFarBehind() {
		try (ProjectingApplication application = start()) {
			answer(application.seats().submit(new Book("A1", "Ann")));
		}
		try (ProjectingApplication application = start(Bookings.class)) {
			awaitCustomers("Ann (there)");
			answer(application.seats().submit(new Book("A2", "Bob")));
			awaitCustomers("Ann (there)", "Bob");
		}
		try (ProjectingApplication application = start()) {
			answer(application.seats().submit(new Book("A3", "Cid")));
			answer(application.seats().submit(new Rush(100_000)));
			answer(application.seats().log().snapshot(false));
		}
		try (ProjectingApplication application = start(Bookings.class)) {
			awaitCustomers("Ann (there)", "Bob (there)", "Cid (there)");
			answer(application.seats().submit(new Book("A4", "Dan")));
			awaitCustomers("Ann (there)", "Bob (there)", "Cid (there)", "Dan");
		}
	}

	@Test
	@Tag("full")
	void skipsWhatItNeverTakesAndRecordsIt() {
		try (ProjectingApplication application = start(Careful.class)) {
			long before = answer(application.seats().submit(new Book("A1", "Ann")));
			answer(application.seats().submit(new Book("A2", "nobody")));
			answer(application.seats().submit(new Book("A3", "Bob")));
			awaitCustomers("Ann", "Bob");
			assertThat(this.tables.queryForMap("SELECT * FROM omnipaxos_skipped_event"))
				.containsEntry("NAME", "careful")
				.hasEntrySatisfying("EVENT", (key) -> assertThat(key.toString()).startsWith((before + 1) + "-0-"))
				.containsEntry("CONTENT", "Booked[seat=A2, customer=nobody]")
				.hasEntrySatisfying("REASON", (reason) -> assertThat(reason.toString()).contains("Who is that?"));
		}
		// As if the node had been killed after it had created one of its tables.
		this.tables.execute("DELETE FROM booking; DROP TABLE omnipaxos_projection");
		try (ProjectingApplication application = start(Careful.class)) {
			awaitCustomers("Ann", "Bob");
			assertThat(this.tables.queryForList("SELECT * FROM omnipaxos_skipped_event")).hasSize(1);
			Awaitility.await().until(() -> statusOf(application, "careful").condition() == Condition.FOLLOWING);
		}
	}

	@Test
	void stopsAfterItsLastAttemptUntilItIsResumed() {
		try (ProjectingApplication application = start(Strict.class)) {
			Strict.open = false;
			answer(application.seats().submit(new Book("A1", "Ann")));
			Awaitility.await().until(() -> statusOf(application, "strict").condition() == Condition.FAILED);
			assertThat(statusOf(application, "strict").reason()).contains("The office is closed");

			Strict.open = true;
			assertThat(application.seats().log().resume("strict")).isTrue();
			awaitCustomers("Ann");
		}
	}

	private static SubscriptionStatus statusOf(ProjectingApplication application, String name) {
		return application.seats()
			.log()
			.subscriptions()
			.stream()
			.filter((status) -> status.name().equals(name))
			.findFirst()
			.orElseThrow();
	}

	@Test
	void nodesThatShareADatabaseShareThePosition() {
		try (LocalCluster cluster = new LocalCluster(Seats.TYPE.log(), ProjectingApplication.ORDERS);
				ProjectingApplication first = new ProjectingApplication(cluster.node(0), this.database, Bookings.class);
				ProjectingApplication second = new ProjectingApplication(cluster.node(1), this.database,
						Bookings.class)) {
			cluster.start();
			awaitBegun();
			for (int i = 0; i < 100; i++) {
				answer(((i % 2 == 0) ? first : second).seats().submit(new Book("A" + i, "Ann " + i)));
			}
			Awaitility.await().until(() -> customers().size() == 100);
			assertThat(this.tables.queryForObject("SELECT COUNT(*) FROM booking", Long.class)).isEqualTo(100);
		}
	}

	@Test
	void takesTheEntriesOfALogAndItsSnapshot() {
		try (ProjectingApplication application = start()) {
			answer(application.orders().appendAll(List.of(new Order("book", 1), new Order("pen", 2))));
			answer(application.orders().append(new Order("book", 2)));
			answer(application.orders().snapshot(false));
		}
		try (ProjectingApplication application = start(OrderCounts.class)) {
			awaitCustomers("book: 3", "pen: 2");
			answer(application.orders().append(new Order("ink", 5)));
			awaitCustomers("book: 3", "ink: 5", "pen: 2");
		}
	}

	/** Otherwise, new events would be mistaken for old ones. */
	@Test
	void noticesThatTheLogWasBegunAnew() {
		try (ProjectingApplication application = start(Bookings.class)) {
			for (int i = 0; i < 20; i++) {
				answer(application.seats().submit(new Book("A" + i, "Ann")));
			}
			Awaitility.await().until(() -> customers().size() == 20);
		}
		StorageFactory other = new MemoryStorageFactory("other", 0);
		try (ProjectingApplication application = new ProjectingApplication(other, this.database)) {
			answer(application.seats().submit(new Book("B1", "Bob")));
		}
		ProjectingApplication projecting = new ProjectingApplication(other, this.database, Bookings.class);
		try (projecting) {
			awaitCustomers("Bob (there)");
		}
	}

	@Test
	void refusesWhatCanNotWork() {
		assertRefused(Mixed.class, "The projection mixed processes");
		assertRefused(Answering.class, "must return nothing");
		assertRefused(Untyped.class, "needs a single parameter with the type of the events");
		assertRefused(Unmanaged.class, "needs a data source with a transaction manager");
		assertRefused(Mistaken.class, "must accept a " + Seats.class.getName());
		assertRefused(MistakenOrders.class, "must accept a " + Orders.class.getName());
		assertRefused(NoProjection.class, "on(%s) of the bean 'projectionTests.NoProjection' would never be called"
			.formatted(Booked.class.getName()));
	}

	private void assertRefused(Class<?> projection, String reason) {
		assertThatExceptionOfType(ApplicationContextException.class).isThrownBy(() -> start(projection))
			.havingRootCause()
			.withMessageContaining(reason);
	}

	private ProjectingApplication start(Class<?>... projections) {
		return new ProjectingApplication(this.storage, this.database, projections);
	}

	/** Otherwise, the first events may be in the copy that it starts with. */
	private void awaitBegun() {
		Awaitility.await().ignoreExceptions().until(() -> !positions().isEmpty());
	}

	private List<Long> positions() {
		return this.tables.queryForList("SELECT next_index FROM omnipaxos_projection", Long.class);
	}

	private void awaitCustomers(String... customers) {
		Awaitility.await().untilAsserted(() -> assertThat(customers()).containsExactly(customers));
	}

	private List<String> customers() {
		return this.tables.queryForList("SELECT customer FROM booking ORDER BY customer", String.class);
	}

	private static <T> T answer(CompletableFuture<T> future) {
		return future.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
	}

	@Projection(name = "bookings")
	static class Bookings {

		static final AtomicInteger failures = new AtomicInteger();

		private final JdbcTemplate tables;

		Bookings(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void booked(List<Event<Booked>> events) {
			events.forEach((event) -> this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", event.key(),
					event.value().seat(), event.value().customer()));
			if (failures.getAndDecrement() > 0) {
				throw new IllegalStateException("The rows are to go again");
			}
		}

		@OnEvents
		void returned(Returned event) {
			this.tables.update("DELETE FROM booking WHERE seat = ?", event.seat());
		}

		@StartOver
		void startOver(Seats seats) {
			this.tables.update("DELETE FROM booking");
			seats.customers()
				.forEach((seat, customer) -> this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", seat, seat,
						customer + " (there)"));
		}

	}

	@Projection(name = "careful", attempts = 2, skip = true)
	static class Careful {

		private final JdbcTemplate tables;

		Careful(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void booked(Event<Booked> event) {
			this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", event.key(), event.value().seat(),
					event.value().customer());
			if (event.value().customer().equals("nobody")) {
				throw new IllegalArgumentException("Who is that?");
			}
		}

	}

	@Projection(name = "strict", attempts = 1)
	static class Strict {

		static volatile boolean open;

		private final JdbcTemplate tables;

		Strict(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void booked(List<Booked> events) {
			if (!open) {
				throw new IllegalStateException("The office is closed");
			}
			events.forEach((event) -> this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", event.seat(),
					event.seat(), event.customer()));
		}

	}

	@Projection(name = "unmanaged", transactionManager = "missing")
	static class Unmanaged {

		@OnEvents
		void booked(Booked event) {
		}

	}

	@Projection(name = "mistaken")
	static class Mistaken {

		@OnEvents
		void booked(Booked event) {
		}

		@StartOver
		void startOver(String state) {
		}

	}

	@Projection(name = "mistaken")
	static class MistakenOrders {

		@OnEvents
		void ordered(Order order) {
		}

		@StartOver
		void startOver(List<Order> orders) {
		}

	}

	static class NoProjection {

		@OnEvents
		void on(Booked event) {
		}

	}

	@Projection(name = "orders")
	static class OrderCounts {

		private final JdbcTemplate tables;

		OrderCounts(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void ordered(Event<Order> order) {
			add(order.key(), order.value().item(), order.value().count());
		}

		@StartOver
		void startOver(Orders orders) {
			Map<String, Integer> counts = orders.counts();
			counts.forEach((item, count) -> add(item, item, count));
		}

		private void add(String key, String item, int count) {
			this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", key, item, item + ": " + count);
		}

	}

	@Projection(name = "mixed")
	static class Mixed {

		@OnEvents
		void on(Order order) {
		}

		@OnEvents
		void on(Booked event) {
		}

	}

	@Projection(name = "answering")
	static class Answering {

		@OnEvents
		boolean on(Booked event) {
			return true;
		}

	}

	@Projection(name = "untyped")
	static class Untyped {

		@OnEvents
		void on(List<?> events) {
		}

	}

}
