package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.state.KeyLimits;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** The long queue of one key, on a shared database. */
@Tag("full")
class KeyBacklogTests {

	private static final Shares SMALL = new Shares(50_000, 2000, Duration.ofSeconds(30));

	private static final int IN_TABLE = 120;

	private final Ledger ledger = new Ledger();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void itWaitsInTheTableInItsOrderWhileOtherKeysPass(boolean behindBacklogOfMethod) {
		List<String> ids = IntStream.range(0, KeyLimits.LONG_QUEUE + IN_TABLE).mapToObj("ann-%d"::formatted).toList();
		try (WorkCluster cluster = new WorkCluster(database(), SMALL, this.ledger)) {
			DurableWork work = cluster.work(0);
			if (behindBacklogOfMethod) {
				answer(work.pause("book"));
			}
			// This workflow alone exceeds the share of the heap.
			answer(work.start("first", Ledger::book, new Booking("Ann", "x".repeat(200_000))));
			patiently().until(() -> cluster
				.look((table) -> table.archive != null && table.archive.backlogs.isEmpty() != behindBacklogOfMethod));
			ids.stream()
				.map((id) -> work.start(id, Ledger::book, new Booking("Ann", "")))
				.toList()
				.forEach(WorkCluster::answer);
			patiently().until(() -> stored(cluster) == (behindBacklogOfMethod ? ids.size() : IN_TABLE));
			answer(work.start("bob", Ledger::book, new Booking("Bob", "")));
			answer(work.resume("book"));

			cluster.await("bob", State.DONE);
			patiently().until(() -> stored(cluster) == IN_TABLE);
			assertThat(cluster.status("ann-250").reason()).endsWith("because its key has a backlog");
			assertThat(answer(((Inspection.Source) work).inspection().methods()))
				.extracting(MethodRow::method, MethodRow::queued)
				.contains(tuple("book", ids.size()));

			answer(work.cancel("ann-250"));
			cluster.await("ann-250", State.CANCELLED);
			this.ledger.booked.clear();
			answer(work.answer("first", "approval", "yes"));
			answer(work.result(ids.get(ids.size() - 1), Void.class));

			assertThat(this.ledger.booked)
				.containsExactlyElementsOf(ids.stream().filter((id) -> !id.equals("ann-250")).toList());
			patiently().until(() -> cluster.look((table) -> table.archive != null && table.archive.backlogs.isEmpty()));
		}
	}

	@Test
	@SuppressWarnings("DistinctVarargsChecker")
	void workflowsThatRestartQueueBehindIt() {
		List<String> ids = IntStream.range(0, KeyLimits.LONG_QUEUE + IN_TABLE).mapToObj("ann-%d"::formatted).toList();
		try (WorkCluster cluster = new WorkCluster(database(), SMALL, this.ledger)) {
			DurableWork work = cluster.work(0);
			answer(work.start("first", Ledger::book, new Booking("Ann", "x".repeat(200_000))));
			patiently().until(() -> cluster.look((table) -> table.archive != null && table.archive.backlogs.isEmpty()));
			ids.stream()
				.map((id) -> work.start(id, Ledger::book, new Booking("Ann", "twice")))
				.toList()
				.forEach(WorkCluster::answer);
			patiently().until(() -> stored(cluster) == IN_TABLE);

			answer(work.answer("first", "approval", "yes"));
			patiently().until(() -> this.ledger.booked.size() == 2 * ids.size());

			assertThat(this.ledger.booked)
				.containsExactlyElementsOf(Stream.concat(ids.stream(), ids.stream()).toList());
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aChildAndARetriedWorkflowQueueBehindIt(boolean behindBacklogOfMethod) {
		List<String> ids = IntStream.range(0, KeyLimits.LONG_QUEUE + IN_TABLE).mapToObj("ann-%d"::formatted).toList();
		try (WorkCluster cluster = new WorkCluster(database(), SMALL, this.ledger)) {
			DurableWork work = cluster.work(0);
			this.ledger.closed = true;
			answer(work.start("failed", Ledger::book, new Booking("Ann", "")));
			cluster.await("failed", State.FAILED);
			this.ledger.closed = false;
			if (behindBacklogOfMethod) {
				answer(work.pause("book"));
			}
			answer(work.start("first", Ledger::book, new Booking("Ann", "x".repeat(200_000))));
			patiently().until(() -> cluster
				.look((table) -> table.archive != null && table.archive.backlogs.isEmpty() != behindBacklogOfMethod));
			ids.stream()
				.map((id) -> work.start(id, Ledger::book, new Booking("Ann", "")))
				.toList()
				.forEach(WorkCluster::answer);
			patiently().until(() -> stored(cluster) == (behindBacklogOfMethod ? ids.size() : IN_TABLE));

			answer(work.start("transfer", Ledger::transfer, "Ann"));
			cluster.await("transfer/booking", State.WAITING);
			answer(work.retry("failed"));
			answer(work.resume("book"));
			answer(work.answer("first", "approval", "yes"));

			patiently().until(() -> this.ledger.booked.size() == ids.size() + 2);
			assertThat(this.ledger.booked).containsExactlyElementsOf(
					Stream.concat(ids.stream(), Stream.of("transfer/booking", "failed")).toList());
		}
	}

	/** Returns the length of the backlogs, once they have rows. */
	private static int stored(WorkCluster cluster) {
		return cluster.look((table) -> Stream.ofNullable(table.archive)
			.flatMap((archive) -> archive.backlogs.values().stream())
			.filter((backlog) -> backlog.stored > 0)
			.mapToInt((backlog) -> backlog.stored + backlog.present.size())
			.sum());
	}

	private static JdbcDataSource database() {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		try (JdbcSharedStorage storage = new JdbcSharedStorage(database, "shop")) {
			storage.createTables();
		}
		return database;
	}

	record Booking(String customer, String note) {
	}

	static class Ledger {

		final Queue<String> booked = new ConcurrentLinkedQueue<>();

		volatile boolean closed;

		@Durable(name = "transfer")
		void transfer(String customer, Steps steps) {
			steps.call("booking", Ledger::book, new Booking(customer, ""), Void.class);
		}

		@Durable(name = "book", perKey = 1, key = "customer")
		void book(Booking booking, Steps steps) {
			if (this.closed) {
				throw new IllegalStateException("The ledger is closed");
			}
			if (steps.id().equals("first")) {
				steps.await("approval", String.class);
			}
			else {
				steps.run("book", (key) -> this.booked.add(steps.id()));
			}
			if (booking.note().equals("twice")) {
				steps.restart(new Booking(booking.customer(), ""));
			}
		}

	}

}
