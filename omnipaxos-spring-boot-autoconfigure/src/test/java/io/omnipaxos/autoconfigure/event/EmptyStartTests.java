package io.omnipaxos.autoconfigure.event;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpointAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.MissingDataException;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A cluster finds the position of another cluster of its name in the database. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class EmptyStartTests {

	private static final String NAME = "omnipaxos.cluster.name=hotel";

	private static final AutoConfigurations NODE = AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
			OmniPaxosLogAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class,
			OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosLockAutoConfiguration.class,
			OmniPaxosProjectionAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class);

	private final Database database = new Database();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final ApplicationContextRunner node = new ApplicationContextRunner().withConfiguration(NODE)
		.withBean(DataSource.class, () -> this.database)
		.withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(this.database))
		.withBean(JdbcTemplate.class, () -> this.jdbc)
		.withPropertyValues(NAME, "omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY,
				"management.endpoints.web.exposure.include=omnipaxos",
				"management.endpoint.omnipaxos.access=UNRESTRICTED");

	private final ApplicationContextRunner inTest = this.node.withUserConfiguration(Hotel.class);

	private final ApplicationContextRunner production = this.inTest
		.withPropertyValues("omnipaxos.projections.accept-empty-start=false");

	@BeforeEach
	void createTable() {
		this.jdbc.execute("CREATE TABLE booking (guest VARCHAR(20))");
	}

	@Test
	void aNewClusterInMemoryTakesNoWritesAndDeletesNothingUntilAnOperatorAcceptsIt() {
		book(this.production, "Ann");

		this.production.run((context) -> {
			assertRefused(context, HealthCode.EMPTY_START, "The log rooms has started empty", "the row 'bookings'",
					"{\"acceptEmptyStart\": true}");
			assertThat(context.getBean(Hotel.class).locks.tryLock("job", Patience.LIMIT)).failsWithin(Patience.LIMIT);
			assertThat(guests()).containsExactly("Ann");
			assertThat(backup(context, "true")).isEqualTo(503);
			assertThat(backup(context, "local")).isEqualTo(200);
			assertThat(context.getBean(OmniPaxosEndpoint.class)
				.change(SecurityContext.NONE, null, null, null, null, null, null, true, null, true)
				.getStatus()).as("together with 'alone'").isEqualTo(400);

			assertThat(accept(context)).isEqualTo(200);
			assertThat(book(context, "Bob")).succeedsWithin(Patience.LIMIT).isEqualTo(true);
			await().until(() -> guests().equals(List.of("Bob")));
			await().until(context.getBean(ProgressWatch.class).health()::isUp);
			assertThat(accept(context)).isEqualTo(409);
			assertThat(backup(context, "true")).isEqualTo(200);
		});

		this.production.run((context) -> assertRefused(context, HealthCode.EMPTY_START));
	}

	@Test
	void theProjectionOfALogEmptiesItsTablesOnceAnEmptyStartIsAccepted() {
		ApplicationContextRunner application = this.node.withUserConfiguration(GuestBook.class)
			.withPropertyValues("omnipaxos.projections.accept-empty-start=false");
		application.run((context) -> sign(context, "Ann"));

		application.run((context) -> {
			assertThat(context.getBean(GuestBook.class).log.append(new Booked("Cem"))).failsWithin(Patience.LIMIT);
			assertThat(accept(context)).isEqualTo(200);
			sign(context, "Bob");
		});
	}

	@Test
	void theStatementOfHealthAcceptsAnEmptyStartWithoutAWebServer() {
		ApplicationContextRunner application = this.node.withUserConfiguration(GuestBook.class)
			.withPropertyValues("omnipaxos.projections.accept-empty-start=false");
		application.run((context) -> sign(context, "Ann"));

		application.run((context) -> {
			ReplicatedLog<Booked> log = context.getBean(GuestBook.class).log;
			NodeHealth health = context.getBean(ProgressWatch.class).health();
			HealthReason reason = await().until(() -> health.reason(log),
					(found) -> found != null && found.code() == HealthCode.EMPTY_START);
			assertThat(this.jdbc.update(reason.text().replaceFirst(".*run: ", ""))).isOne();
			await().until(health::isUp);
			sign(context, "Bob");
		});
	}

	@Test
	void aPositionThatIsToStartOverStillShowsTheEarlierCluster() {
		book(this.production, "Ann");
		this.jdbc.update("UPDATE omnipaxos_projection SET next_index = -1");

		this.production.run((context) -> assertRefused(context, HealthCode.EMPTY_START));
		assertThat(guests()).containsExactly("Ann");
	}

	@Test
	void aWriteThatArrivesBeforeTheCheckWaitsForIt() {
		book(this.production, "Ann");
		this.database.slow = new CompletableFuture<>();

		this.production.run((context) -> {
			CompletableFuture<Boolean> early = book(context, "Bob");
			Replicated<Rooms> rooms = context.getBean(Hotel.class).rooms;
			assertThat(rooms.read((state) -> state.guests.size())).succeedsWithin(Patience.LIMIT).isEqualTo(0);
			assertThat(early).isNotDone();
			assertThat(backup(context, "true")).isEqualTo(503);
			assertThat(context.getBean(ProgressWatch.class).health().isUp()).isFalse();

			this.database.slow.complete(null);
			assertThat(early).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withCauseInstanceOf(MissingDataException.class);
			assertThat(rooms.log().indexes().accepted()).isZero();
		});
	}

	@Test
	void aNodeThatGetsTheSameLogContinues() {
		StorageFactory kept = new MemoryStorageFactory("kept", 0);
		ApplicationContextRunner joining = this.production.withBean(StorageFactory.class, () -> kept);
		book(joining, "Ann");

		joining.run((context) -> assertThat(book(context, "Bob")).succeedsWithin(Patience.LIMIT).isEqualTo(false));
	}

	@Test
	void testsStartOverWithoutASetting() {
		book(this.inTest, "Ann");
		book(this.inTest, "Bob");
	}

	@Test
	void anApplicationStartsOverOnTheRowsOfATest(@TempDir Path data) {
		book(this.inTest, "Ann");
		book(inFiles(data), "Bob");
	}

	@Test
	void anApplicationThatTheBuildStartsOnlyDeletesTheRowsOfTests(@TempDir Path data) {
		nextToTheTest((context) -> bookFirst(context, "Ann"));
		nextToTheTest((context) -> bookFirst(context, "Bob"));
		book(inFiles(data), "Cem");

		nextToTheTest((context) -> assertRefused(context, HealthCode.EMPTY_START));
		assertThat(guests()).containsExactly("Cem");
	}

	@Test
	void theSettingForDevelopersWarnsAtEachStart(CapturedOutput output) {
		book(this.production, "Ann");
		book(this.inTest.withPropertyValues("omnipaxos.projections.accept-empty-start=true"), "Bob");

		assertThat(output).contains("In production, remove 'omnipaxos.projections.accept-empty-start'");
	}

	@Test
	void filesThatWereDeletedOnTheSameMachineStartOver(@TempDir Path data) throws IOException {
		book(inFiles(data), "Ann");
		FileSystemUtils.deleteRecursively(data);
		book(inFiles(data), "Bob");
	}

	@Test
	void namedTablesOutliveDeletedFilesUntilAnOperatorGivesThemUp(@TempDir Path data) throws IOException {
		ApplicationContextRunner named = this.node.withUserConfiguration(HotelWithTables.class)
			.withPropertyValues("omnipaxos.projections.accept-empty-start=false", "omnipaxos.storage.type=file",
					"omnipaxos.storage.file.path=" + data);
		book(named, "Ann");
		FileSystemUtils.deleteRecursively(data);

		named.run((context) -> {
			assertRefused(context, HealthCode.POSITION_TAKEN, "lacks its volume");
			assertThat(guests()).containsExactly("Ann");
			assertThat(accept(context)).isEqualTo(200);
			bookFirst(context, "Bob");
		});
	}

	@Test
	void theRowsStayIfASettingNamesAnotherDirectory(@TempDir Path data, @TempDir Path misspelt) {
		book(inFiles(data), "Ann");

		inFiles(misspelt).run((context) -> assertRefused(context, HealthCode.POSITION_TAKEN, data.toString()));
		assertThat(guests()).containsExactly("Ann");
	}

	@Test
	void theRowsStayIfAPodOfTheSameNameHasLostItsVolume(@TempDir Path data) throws IOException {
		String[] pod = { "spring.main.cloud-platform=kubernetes", "omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
				"omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + data };
		nextToTheTest((context) -> bookFirst(context, "Ann"), pod);
		FileSystemUtils.deleteRecursively(data);

		nextToTheTest((context) -> assertRefused(context, HealthCode.POSITION_TAKEN), pod);
		assertThat(guests()).containsExactly("Ann");
	}

	@Test
	void aNewHostNameDoesNotMatterWithTheSameData(@TempDir Path data) {
		book(inFiles(data), "Ann");
		moveToAnotherMachine();

		inFiles(data)
			.run((context) -> assertThat(book(context, "Bob")).succeedsWithin(Patience.LIMIT).isEqualTo(false));
	}

	@Test
	void theRowsOfAClusterOnAnotherMachineStay(@TempDir Path there, @TempDir Path here) {
		book(inFiles(there), "Ann");
		moveToAnotherMachine();

		inFiles(here).withPropertyValues("omnipaxos.projections.accept-empty-start=true")
			.run((context) -> assertRefused(context, HealthCode.POSITION_TAKEN, "on shop-2",
					"'omnipaxos.cluster.discovery'"));
		assertThat(guests()).containsExactly("Ann");
	}

	@Test
	void aBackupThatIsRestoredOnAnotherMachineStartsOver(@TempDir Path data, @TempDir Path backup) throws IOException {
		book(inFiles(data), "Ann");
		FileSystemUtils.copyRecursively(data, backup);
		inFiles(data).run((context) -> {
			assertThat(context.getBean(Hotel.class).rooms.submit(new Book("8", "Bob"))).succeedsWithin(Patience.LIMIT);
			await().until(() -> guests().size() == 2);
		});
		moveToAnotherMachine();

		inFiles(backup).run((context) -> {
			await().until(() -> guests().equals(List.of("Ann")));
			assertThat(book(context, "Cem")).succeedsWithin(Patience.LIMIT).isEqualTo(false);
		});
	}

	@Test
	void theTableOfThePreviousReleaseIsUnderstood(@TempDir Path data) {
		book(this.production, "Ann");
		this.jdbc.execute("ALTER TABLE omnipaxos_projection DROP COLUMN written_by");

		inFiles(data).run((context) -> assertRefused(context, HealthCode.POSITION_TAKEN));
		assertThat(guests()).containsExactly("Ann");
	}

	private ApplicationContextRunner inFiles(Path directory) {
		return this.production.withPropertyValues("omnipaxos.storage.type=file",
				"omnipaxos.storage.file.path=" + directory);
	}

	private void moveToAnotherMachine() {
		assertThat(this.jdbc.update("UPDATE omnipaxos_projection SET written_by = 'on shop-2, in /srv/data'")).isOne();
	}

	private void book(ApplicationContextRunner application, String guest) {
		application.run((context) -> bookFirst(context, guest));
	}

	private void bookFirst(ApplicationContext context, String guest) {
		assertThat(book(context, guest)).succeedsWithin(Patience.LIMIT).isEqualTo(true);
		await().until(() -> guests().equals(List.of(guest)));
	}

	private void sign(ApplicationContext context, String guest) {
		assertThat(context.getBean(GuestBook.class).log.append(new Booked(guest))).succeedsWithin(Patience.LIMIT);
		await().until(() -> guests().contains(guest));
		assertThat(guests()).containsExactly(guest);
	}

	/** Runs an application that has neither a test nor a context runner on its stack. */
	private void nextToTheTest(Consumer<ApplicationContext> use, String... settings) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of(NAME, Timings.ELECTION_PROPERTY).and(settings).applyTo(context);
			context.registerBean(DataSource.class, () -> this.database);
			context.registerBean(DataSourceTransactionManager.class,
					() -> new DataSourceTransactionManager(this.database));
			context.registerBean(JdbcTemplate.class, () -> this.jdbc);
			context.register(Hotel.class);
			context.register(Configurations.getClasses(NODE));
			CompletableFuture.runAsync(context::refresh, (start) -> new Thread(start).start()).join();
			use.accept(context);
		}
	}

	private static CompletableFuture<Boolean> book(ApplicationContext context, String guest) {
		return context.getBean(Hotel.class).rooms.submit(new Book("7", guest));
	}

	private static void assertRefused(ApplicationContext context, HealthCode code, String... texts) {
		assertThat(book(context, "Bob")).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(MissingDataException.class,
					(refusal) -> assertThat(refusal.code()).isEqualTo(code));
		await().untilAsserted(() -> assertThat(
				context.getBean(ProgressWatch.class).health().reason(context.getBean(Hotel.class).rooms.log()))
			.returns(code, HealthReason::code)
			.matches((reason) -> Stream.of(texts).allMatch(reason.text()::contains)));
	}

	private static int accept(ApplicationContext context) {
		return context.getBean(OmniPaxosEndpoint.class)
			.change(SecurityContext.NONE, null, null, null, null, null, null, null, null, true)
			.getStatus();
	}

	private static int backup(ApplicationContext context, String kind) {
		return context.getBean(OmniPaxosEndpoint.class)
			.change(SecurityContext.NONE, null, null, null, null, null, null, null, kind, null)
			.getStatus();
	}

	private List<String> guests() {
		return this.jdbc.queryForList("SELECT guest FROM booking ORDER BY guest", String.class);
	}

	private static final class Database extends DriverManagerDataSource {

		private volatile CompletableFuture<Void> slow = CompletableFuture.completedFuture(null);

		Database() {
			super("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		}

		@Override
		public Connection getConnection() throws SQLException {
			// Other threads use the database while the application starts.
			if (Thread.currentThread().getName().matches("omnipaxos-(positions|follow).*")) {
				this.slow.join();
			}
			return super.getConnection();
		}

	}

	static class Rooms {

		final Map<String, String> guests = new TreeMap<>();

	}

	record Booked(String guest) {
	}

	record Book(String room, String guest) implements Command<Rooms, Boolean> {

		@Override
		public Boolean applyTo(Rooms rooms, Applied at) {
			boolean free = rooms.guests.putIfAbsent(this.room, this.guest) == null;
			if (free) {
				at.publish(new Booked(this.guest));
			}
			return free;
		}

	}

	@Projection(name = "bookings")
	static class Hotel {

		private final Replicated<Rooms> rooms;

		private final ClusterLocks locks;

		private final JdbcTemplate jdbc;

		Hotel(Replicated<Rooms> rooms, ClusterLocks locks, JdbcTemplate jdbc) {
			this.rooms = rooms;
			this.locks = locks;
			this.jdbc = jdbc;
		}

		@Bean
		static StateType<Rooms> roomsStateType() {
			return StateType.of(Rooms.class, Book.class).publishing(Booked.class);
		}

		@OnEvents
		void on(Booked booked) {
			this.jdbc.update("INSERT INTO booking VALUES (?)", booked.guest());
		}

		@StartOver
		void startOver(Rooms state) {
			this.jdbc.update("DELETE FROM booking");
			state.guests.values().forEach((guest) -> on(new Booked(guest)));
		}

	}

	@Projection(name = "bookings", tables = "booking")
	static class HotelWithTables extends Hotel {

		HotelWithTables(Replicated<Rooms> rooms, ClusterLocks locks, JdbcTemplate jdbc) {
			super(rooms, locks, jdbc);
		}

	}

	@Projection(name = "guest-book")
	static class GuestBook {

		private final ReplicatedLog<Booked> log;

		private final JdbcTemplate jdbc;

		GuestBook(ReplicatedLog<Booked> log, JdbcTemplate jdbc) {
			this.log = log;
			this.jdbc = jdbc;
		}

		@Bean
		static EntryType<Booked> bookedEntryType() {
			return EntryType.of(Booked.class).snapshots(new LastGuest(), Booked.class);
		}

		@OnEvents
		void on(Booked booked) {
			this.jdbc.update("INSERT INTO booking VALUES (?)", booked.guest());
		}

		@StartOver
		void startOver(Booked last) {
			this.jdbc.update("DELETE FROM booking");
			on(last);
		}

	}

	private static final class LastGuest implements Snapshotter<Booked, Booked> {

		@Override
		public Booked create(List<Booked> entries) {
			return entries.get(entries.size() - 1);
		}

		@Override
		public Booked merge(Booked base, Booked delta) {
			return delta;
		}

	}

}
