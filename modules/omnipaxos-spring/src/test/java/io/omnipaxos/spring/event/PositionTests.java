package io.omnipaxos.spring.event;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Paid;
import io.omnipaxos.spring.event.Seats.Return;
import io.omnipaxos.spring.event.Seats.Rush;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ApplicationContextException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Positions other than the one that the projection has written last. */
class PositionTests {

	private final DataSource database = ProjectingApplication.database("positions");

	private final JdbcTemplate tables = new JdbcTemplate(this.database);

	private final StorageFactory storage = new MemoryStorageFactory("data", 0);

	@BeforeEach
	void failNever() {
		Filling.failures.set(0);
		Filling.fills.set(0);
	}

	@Test
	void eventsThatADatabaseHasLostAreTakenAgain() {
		try (ProjectingApplication application = start(this.storage, Plain.class)) {
			book(application, "A1");
			awaitSeats("A1");
			List<String> backup = this.tables.queryForList("SCRIPT", String.class);
			book(application, "A2");
			awaitSeats("A1", "A2");

			this.tables.execute("DROP ALL OBJECTS;" + String.join("\n", backup));
			book(application, "A3");
			awaitSeats("A1", "A2", "A3");
		}
	}

	/** Its length alone does not distinguish the two logs. */
	@Test
	void startsOverWhereALogIsAnotherOneThoughItIsLonger() {
		try (ProjectingApplication application = start(this.storage, Filling.class)) {
			book(application, "A1", "A2");
			awaitSeats("A1", "A2");
		}
		StorageFactory other = new MemoryStorageFactory("other", 0);
		try (ProjectingApplication application = start(other)) {
			book(application, "B1", "B2", "B3", "B4", "B5");
		}
		ProjectingApplication projecting = start(other, Filling.class);
		try (projecting) {
			awaitSeats("B1", "B2", "B3", "B4", "B5");
		}
	}

	/** The copy is like a node that continues alone, without the last commands. */
	@Test
	void takesEventsThatHaveReplacedLostCommandsWithoutEvents(@TempDir Path lost, @TempDir Path kept)
			throws IOException {
		onDisk(lost, (application) -> book(application, "A1"));
		FileSystemUtils.copyRecursively(lost, kept);
		onDisk(lost, (application) -> answer(application.seats().submit(new Paid("A1"))));
		onDisk(lost, (application) -> awaitSeats("A1"), Plain.class);
		onDisk(kept, (application) -> book(application, "B1", "B2", "B3", "B4"));

		onDisk(kept, (application) -> awaitSeats("A1", "B1", "B2", "B3", "B4"), Plain.class);
	}

	@Test
	void startsOverAgainWhereEventsHaveReplacedLostCommandsOfItsCopy(@TempDir Path lost, @TempDir Path kept)
			throws IOException {
		onDisk(lost, (application) -> book(application, "A1"));
		FileSystemUtils.copyRecursively(lost, kept);
		onDisk(lost, (application) -> answer(application.seats().submit(new Paid("A1"))));
		onDisk(lost, (application) -> awaitFills(1), Filling.class);
		onDisk(kept, (application) -> book(application, "B1", "B2", "B3", "B4"));

		onDisk(kept, (application) -> awaitSeats("A1", "B1", "B2", "B3", "B4"), Filling.class);
	}

	@Test
	@Tag("full")
	void continuesAfterItsCopyWhateverEventsOfOthersComeAndGo() {
		try (ProjectingApplication application = start(this.storage)) {
			book(application, "A1");
			answer(application.seats().submit(new Return("none")));
		}
		try (ProjectingApplication application = start(this.storage, Filling.class)) {
			awaitFills(1);
			answer(application.seats().submit(new Rush(100_000)));
		}
		try (ProjectingApplication application = start(this.storage, Filling.class)) {
			book(application, "A2");
			awaitSeats("A1", "A2");
			assertThat(Filling.fills).hasValue(1);
		}
	}

	/** Returns once the transaction that has filled the tables is committed. */
	private void awaitFills(int times) {
		Awaitility.await()
			.until(() -> Filling.fills.get() == times
					&& this.tables.queryForList("SELECT name FROM omnipaxos_projection WHERE next_index < 0")
						.isEmpty());
	}

	private void onDisk(Path directory, Consumer<ProjectingApplication> work, Class<?>... projections) {
		try (StorageFactory disk = new FileStorageFactory(directory, "omnipaxos", new NodeId(1), 1 << 20);
				ProjectingApplication application = start(disk, projections)) {
			work.accept(application);
		}
	}

	@Test
	void leavesThePositionOfAnotherApplicationAlone() {
		try (ProjectingApplication application = start(this.storage, Plain.class)) {
			book(application, "A1", "A2");
			awaitSeats("A1", "A2");
		}
		this.tables.update("UPDATE omnipaxos_projection SET history = REPLACE(history, 'omnipaxos/', 'shop/')");
		StorageFactory other = new MemoryStorageFactory("other", 0);
		try (ProjectingApplication application = start(other, Plain.class)) {
			book(application, "B1", "B2", "B3");
			awaitSeats("A1", "A2", "B1", "B2", "B3");
		}
		try (ProjectingApplication application = start(other, FillingPlain.class)) {
			book(application, "B4");
			awaitSeats("A1", "A2", "B1", "B2", "B3", "B4");
		}
		this.tables.update("DELETE FROM omnipaxos_projection WHERE name <> 'plain'");
		try (ProjectingApplication application = start(other, FillingPlain.class)) {
			Awaitility.await()
				.untilAsserted(() -> assertThat(reasons(application)).contains("of shop/seats already has",
						"@ReplicatedState(name)", "'omnipaxos.cluster.name'", "If it has other tables, rename"));
			assertThat(seats()).contains("A1", "A2");
		}
	}

	/** Any log could continue there. */
	@Test
	void leavesThePositionOfAnotherApplicationAloneBeforeItsFirstEvent() {
		try (ProjectingApplication application = start(this.storage, Plain.class)) {
			book(application, "A1");
			awaitSeats("A1");
		}
		String history = "0 - none shop/seats";
		this.tables.update("UPDATE omnipaxos_projection SET next_index = 0, history = ?", history);
		try (ProjectingApplication application = start(new MemoryStorageFactory("other", 0), Plain.class)) {
			book(application, "B1");
			awaitSeats("A1", "B1");
		}
		assertThat(
				this.tables.queryForList("SELECT history FROM omnipaxos_projection WHERE name = 'plain'", String.class))
			.containsExactly(history);
	}

	@Test
	void applicationsWithEqualNamesDoNotEmptyTheTablesInTurns() {
		try (ProjectingApplication first = start(this.storage, Filling.class)) {
			Awaitility.await().until(() -> Filling.fills.get() == 1);
			book(first, "A1");
			awaitSeats("A1");
			StorageFactory other = new MemoryStorageFactory("other", 0);
			try (ProjectingApplication second = start(other, Filling.class)) {
				book(second, "B1");
				awaitSeats("B1");
				book(first, "A2");
				Awaitility.await()
					.untilAsserted(() -> assertThat(reasons(first)).contains("Another application has a projection"));
				assertThat(seats()).containsExactly("B1");
			}
		}
	}

	/** H2 commits at TRUNCATE, including everything that was written before. */
	@Test
	void startsOverAgainWhereTheFirstTimeHasEmptiedTheTablesOnly() {
		try (ProjectingApplication application = start(this.storage)) {
			book(application, "A1");
		}
		Filling.failures.set(1);
		ProjectingApplication projecting = start(this.storage, Filling.class);
		try (projecting) {
			awaitSeats("A1");
			assertThat(Filling.failures).hasValue(0);
		}
	}

	@Test
	void eventsOfOthersThatAreDroppedAreNotMissed() {
		try (ProjectingApplication application = start(this.storage, Filling.class)) {
			Awaitility.await().until(() -> Filling.fills.get() == 1);
			book(application, "A1");
			awaitSeats("A1");
			answer(application.seats().submit(new Rush(100_000)));
			answer(application.seats().log().snapshot(false));
		}
		try (ProjectingApplication application = start(this.storage, Filling.class)) {
			book(application, "A2");
			awaitSeats("A1", "A2");
			assertThat(Filling.fills).hasValue(1);
		}
	}

	@Test
	void aShortLogHasNoSnapshotToStartOverWith() {
		try (ProjectingApplication application = start(this.storage, Items.class)) {
			answer(application.orders().appendAll(List.of(new Order("book", 1), new Order("pen", 2))));
			awaitSeats("book", "pen");
		}
		try (ProjectingApplication application = start(new MemoryStorageFactory("other", 0), Items.class)) {
			answer(application.orders().append(new Order("ink", 5)));
			awaitSeats("ink");
		}
	}

	@Test
	void startsOverAtTheNextEventIfAnOperatorDemandsIt() {
		try (ProjectingApplication application = start(this.storage, Items.class)) {
			answer(application.orders().append(new Order("book", 1)));
			awaitSeats("book");
			this.tables.update("UPDATE booking SET event = 'wrong', seat = 'wrong'");
			this.tables.update("UPDATE omnipaxos_projection SET next_index = -1");

			answer(application.orders().append(new Order("pen", 2)));
			awaitSeats("book", "pen");
		}
	}

	@Test
	void saysHowToStartOverOnALogThatWasTrimmed() {
		try (ProjectingApplication application = start(this.storage)) {
			answer(application.orders().appendAll(List.of(new Order("book", 1), new Order("pen", 2))));
			// That an entry is decided is stored a moment later.
			Awaitility.await().ignoreExceptions().untilAsserted(() -> answer(application.orders().trim(1)));
		}
		try (ProjectingApplication application = start(this.storage, Items.class)) {
			awaitSeats("pen");
			// The health of the node does not wait for a projection.
			assertThat(((DefaultReplicatedLog<?>) application.orders()).followers().inForeground()).isEmpty();
			this.tables.update("UPDATE omnipaxos_projection SET next_index = -1");

			answer(application.orders().append(new Order("ink", 5)));
			Awaitility.await()
				.untilAsserted(() -> assertThat(application.orders().subscriptions().toString())
					.contains("its log was trimmed", "UPDATE omnipaxos_projection"));
			assertThat(seats()).containsExactly("pen");
		}
	}

	@Test
	void aDatabaseThatIsAwayCostsNoAttempt() {
		AtomicInteger refused = new AtomicInteger();
		DataSource leaving = new DelegatingDataSource(this.database) {

			@Override
			public Connection getConnection() throws SQLException {
				if (refused.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0) {
					throw new SQLTransientConnectionException("The pool is empty");
				}
				return super.getConnection();
			}

		};
		try (ProjectingApplication application = new ProjectingApplication(this.storage, leaving, Skipping.class)) {
			book(application, "A1");
			awaitSeats("A1");
			refused.set(1);
			book(application, "A2");
			awaitSeats("A1", "A2");
			assertThat(refused).hasValue(0);
			assertThat(this.tables.queryForList("SELECT event FROM omnipaxos_skipped_event")).isEmpty();
		}
	}

	/** MariaDB does this by default. */
	@Test
	void namesThatADatabaseTakesForTheSameHaveAPositionEach() {
		DataSource ignoring = ProjectingApplication.database("positions-ignorecase;IGNORECASE=TRUE");
		JdbcTemplate there = new JdbcTemplate(ignoring);
		try (ProjectingApplication application = new ProjectingApplication(this.storage, ignoring, Plain.class,
				Tickets.class)) {
			book(application, "A1", "A2", "A3");
			Set.of("booking", "ticket")
				.forEach((table) -> Awaitility.await()
					.until(() -> there.queryForList("SELECT seat FROM " + table, String.class).size() == 3));
			assertThat(there.queryForList("SELECT name FROM omnipaxos_projection", String.class)).hasSize(2);
		}
	}

	@Test
	void refusesWhatWouldLeaveTheTransaction() {
		assertRefused(Leaving.class, "would have another transaction");
		assertRefused(Asynchronous.class, "remove @Async");
		assertRefused(Elsewhere.class, "are in another database than its position");
	}

	private void assertRefused(Class<?> projection, String reason) {
		assertThatExceptionOfType(ApplicationContextException.class).isThrownBy(() -> start(this.storage, projection))
			.havingRootCause()
			.withMessageContaining(reason);
	}

	private ProjectingApplication start(StorageFactory from, Class<?>... projections) {
		return new ProjectingApplication(from, this.database, projections);
	}

	private static void book(ProjectingApplication application, String... seats) {
		for (String seat : seats) {
			answer(application.seats().submit(new Book(seat, "Ann")));
		}
	}

	private static String reasons(ProjectingApplication application) {
		return application.seats().log().subscriptions().toString();
	}

	private void awaitSeats(String... seats) {
		Awaitility.await().ignoreExceptions().untilAsserted(() -> assertThat(seats()).containsExactly(seats));
	}

	private List<String> seats() {
		return this.tables.queryForList("SELECT seat FROM booking ORDER BY seat", String.class);
	}

	private static <T> T answer(CompletableFuture<T> future) {
		return future.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
	}

	@Projection(name = "plain")
	static class Plain {

		final JdbcTemplate tables;

		Plain(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(List<Event<Booked>> events) {
			events.forEach((event) -> this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", event.key(),
					event.value().seat(), event.value().customer()));
		}

	}

	@Projection(name = "plain")
	static class FillingPlain extends Plain {

		FillingPlain(DataSource database) {
			super(database);
		}

		@StartOver
		void startOver(Seats seats) {
			this.tables.update("DELETE FROM booking");
		}

	}

	@Projection(name = "filling")
	static class Filling extends Plain {

		static final AtomicInteger failures = new AtomicInteger();

		static final AtomicInteger fills = new AtomicInteger();

		Filling(DataSource database) {
			super(database);
		}

		@StartOver
		void startOver(Seats seats) {
			this.tables.update("TRUNCATE TABLE booking");
			if (failures.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0) {
				throw new IllegalStateException("The connection is lost");
			}
			seats.customers()
				.forEach((seat, customer) -> this.tables.update("INSERT INTO booking VALUES (?, ?, ?)", seat, seat,
						customer));
			fills.incrementAndGet();
		}

	}

	@Projection(name = "Plain")
	static class Tickets {

		private final JdbcTemplate tables;

		Tickets(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(Booked event) {
			this.tables.update("INSERT INTO ticket VALUES (?, ?)", event.seat(), event.customer());
		}

	}

	@Projection(name = "skipping", attempts = 1, skip = true)
	static class Skipping extends Plain {

		Skipping(DataSource database) {
			super(database);
		}

	}

	@Projection(name = "items")
	static class Items {

		private final JdbcTemplate tables;

		Items(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(Order order) {
			this.tables.update("INSERT INTO booking VALUES (?, ?, '')", order.item(), order.item());
		}

		@StartOver
		void startOver(Orders orders) {
			this.tables.update("DELETE FROM booking");
			orders.counts().keySet().forEach((item) -> on(new Order(item, 1)));
		}

	}

	@Projection(name = "leaving")
	static class Leaving {

		@OnEvents
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void on(Booked event) {
		}

	}

	@Projection(name = "asynchronous")
	static class Asynchronous {

		@OnEvents
		@Async
		void on(Booked event) {
		}

	}

	@Projection(name = "elsewhere")
	static class Elsewhere extends Plain {

		Elsewhere() {
			super(ProjectingApplication.database("elsewhere"));
		}

	}

}
