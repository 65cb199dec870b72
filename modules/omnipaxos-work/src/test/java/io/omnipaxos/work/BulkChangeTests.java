package io.omnipaxos.work;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.heap.Shares;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Changes of many jobs, which are in the heap, or mostly in the table. */
@Tag("full")
class BulkChangeTests {

	private static final Selection QUEUED = new Selection(Selection.QUEUED, null, null, null, null);

	private final JdbcDataSource database = new JdbcDataSource();

	private final Bank bank = new Bank();

	@AfterEach
	void stop() throws SQLException {
		this.bank.released.complete(true);
		try (Connection connection = this.database.getConnection()) {
			connection.createStatement().execute("shutdown");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aRetryKeepsTheOrderOfJobsThatWereStartedInOneMillisecond(boolean inTable) {
		try (WorkCluster cluster = cluster(inTable)) {
			DurableWork work = cluster.work(0);
			this.bank.down = true;
			answer(work.enqueueAll(Bank::book, bookings(120)));
			patiently().until(() -> answer(work.count()).getOrDefault(State.FAILED, 0) == 120);
			awaitRows(cluster, inTable, 120);
			this.bank.down = false;

			assertThat(answer(work.retry(WorkFilter.ALL))).isEqualTo(120);
			patiently().until(() -> this.bank.booked.size() == 120);
			assertThat(this.bank.booked).containsExactlyElementsOf(bookings(120));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aCancellationSparesLaterJobsAndEveryNodeSeesItsEnd(boolean inTable) {
		try (WorkCluster cluster = cluster(inTable)) {
			DurableWork work = cluster.work(0);
			answer(work.pause("bank.mail"));
			answer(work.enqueueAll(Bank::mail, bookings(2600)));
			awaitRows(cluster, inTable, 2600);

			CompletableFuture<Integer> cancelled = work.cancelAll(WorkFilter.ALL.inState(State.WAITING));
			List<String> later = answer(work.enqueueAll(Bank::mail, bookings(50)));

			assertThat(answer(cancelled)).isEqualTo(2600);
			assertThat(answer(work.list(WorkFilter.ALL.queued(), null, 100))).extracting(WorkStatus::id)
				.containsExactlyInAnyOrderElementsOf(later);
			patiently().untilAsserted(() -> assertThat(answer(inspection(cluster, 2).changes())).singleElement()
				.returns(ChangeRow.DONE, ChangeRow::state)
				.returns(2600, ChangeRow::changed));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSelectedParentDoesNotContinueAfterItsCancelledChild(boolean inTable) {
		try (WorkCluster cluster = cluster(inTable)) {
			DurableWork work = cluster.work(0);
			answer(work.pause("bank.mail"));
			List<String> ids = IntStream.range(0, 300).mapToObj("transfer-%s"::formatted).toList();
			ids.stream()
				.map((id) -> work.start(id, Bank::transfer, new Booking("ann", 0)))
				.toList()
				.forEach(WorkCluster::answer);
			ids.stream().map((id) -> work.answer(id, "approval", true)).toList().forEach(WorkCluster::answer);
			patiently().until(() -> answer(work.count()).getOrDefault(State.WAITING, 0) == 600);

			assertThat(answer(work.cancelAll(WorkFilter.ALL.inState(State.WAITING)))).isEqualTo(600);

			patiently().until(() -> answer(work.count()).values().stream().allMatch((open) -> open == 0));
			assertThat(ids).extracting((id) -> cluster.status(id).state()).containsOnly(State.CANCELLED);
		}
	}

	@Test
	void eachOfManyConcurrentCancellationsSparesLaterJobs() {
		try (WorkCluster cluster = cluster(false)) {
			DurableWork work = cluster.work(0);
			answer(work.pause("bank.mail"));

			// No command is applied during a query, so all calls are open together.
			List<CompletableFuture<Integer>> cancelled = cluster.look((table) -> IntStream.range(0, 400)
				.mapToObj((call) -> work.cancelAll(WorkFilter.ALL.queued()))
				.toList());
			String later = answer(work.enqueue(Bank::mail, new Booking("ann", 0)));

			assertThat(cancelled).extracting(WorkCluster::answer).containsOnly(0);
			assertThat(cluster.status(later).state()).isEqualTo(State.WAITING);
			assertThat(answer(inspection(cluster, 0).changes())).hasSize(100);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theQueuedJobsAreThoseThatAreDueAndHaveNotBegun(boolean inTable) {
		try (WorkCluster cluster = cluster(inTable)) {
			DurableWork work = cluster.work(0);
			String running = answer(work.enqueue(Bank::mail, new Booking("ann", 0)));
			patiently().until(() -> !this.bank.booked.isEmpty());
			List<String> queued = new ArrayList<>(delayed(work, Duration.ofMinutes(1)));
			List<String> later = delayed(work, Duration.ofDays(1));
			queued.addAll(answer(work.enqueueAll(Bank::mail, bookings(40))));
			awaitRows(cluster, inTable, 120);
			cluster.pass(Duration.ofMinutes(2));

			patiently().untilAsserted(
					() -> assertThat(answer(work.list(WorkFilter.ALL.queued(), null, 200))).extracting(WorkStatus::id)
						.containsExactlyInAnyOrderElementsOf(queued));
			patiently().until(() -> answer(inspection(cluster, 0).latest(QUEUED, 0, 5)).total() == 80);
			assertThat(answer(inspection(cluster, 0).cancel(QUEUED))).isEqualTo(80);
			assertThat(cluster.status(running).state()).isEqualTo(State.RUNNING);
			assertThat(later).allMatch((id) -> cluster.status(id).state() == State.WAITING);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void allReadyJobsOfAMethodWithoutAWorkerAreStuckAndCancelledAtOnce(boolean inTable) {
		try (WorkCluster cluster = cluster(inTable)) {
			DurableWork work = cluster.work(0);
			List<String> later = delayed(work, Duration.ofDays(1));
			for (String method : List.of("bank.book", "bank.mail")) {
				answer(work.pause(method));
				answer(work.enqueueAll(method, bookings(100)));
			}
			awaitRows(cluster, inTable, 240);
			IntStream.range(0, 3).forEach((node) -> answer(cluster.stop(node)));

			patiently().untilAsserted(() -> assertThat(answer(work.count())).containsEntry(State.STUCK, 200)
				.containsEntry(State.WAITING, 40));
			assertThat(answer(work.list(State.STUCK, 300))).hasSize(200).allMatch((one) -> one.state() == State.STUCK);
			assertThat(answer(work.list(State.WAITING, 300))).extracting(WorkStatus::id)
				.containsExactlyInAnyOrderElementsOf(later);
			assertThat(answer(inspection(cluster, 0).methods())).extracting(MethodRow::stuck)
				.containsExactly(100, 100, 0);
			assertThat(answer(inspection(cluster, 0).causes(5))).extracting(Inspection.Cause::stuck)
				.containsExactly(100, 100);
			assertThat(answer(work.cancelAll(WorkFilter.ALL))).isEqualTo(200);
			assertThat(answer(work.count())).containsEntry(State.STUCK, 0).containsEntry(State.WAITING, 40);
		}
	}

	@Test
	void delayedJobsBehindABacklogWithoutAWorkerKeepWaiting() {
		try (WorkCluster cluster = cluster(true)) {
			DurableWork work = cluster.work(0);
			answer(work.pause("bank.mail"));
			answer(work.enqueueAll(Bank::mail, bookings(100)));
			awaitRows(cluster, true, 100);
			List<String> later = delayed(work, Duration.ofDays(1));
			awaitRows(cluster, true, 40);
			IntStream.range(0, 3).forEach((node) -> answer(cluster.stop(node)));

			patiently().until(() -> answer(work.list(State.STUCK, 300)).size() == 100);
			assertThat(answer(work.cancelAll(WorkFilter.ALL))).isEqualTo(100);
			assertThat(answer(work.list(State.WAITING, 300))).extracting(WorkStatus::id)
				.containsExactlyInAnyOrderElementsOf(later);
		}
	}

	private static List<String> delayed(DurableWork work, Duration delay) {
		return bookings(40).stream()
			.map((one) -> answer(work.enqueueAt(Instant.now().plus(delay), Bank::mail, one)))
			.toList();
	}

	private static List<Booking> bookings(int count) {
		return IntStream.range(0, count).mapToObj((number) -> new Booking("ann", number)).toList();
	}

	private static Inspection inspection(WorkCluster cluster, int node) {
		return ((Inspection.Source) cluster.work(node)).inspection();
	}

	private static void awaitRows(WorkCluster cluster, boolean inTable, int jobs) {
		patiently().until(() -> !inTable || cluster.look((table) -> table.works().size()) < Math.min(jobs / 2, 100));
	}

	private WorkCluster cluster(boolean inTable) {
		this.database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		try (JdbcSharedStorage storage = new JdbcSharedStorage(this.database, "shop")) {
			storage.createTables();
		}
		WorkCluster cluster = new WorkCluster(this.database,
				new Shares(inTable ? 5000 : 1 << 30, 2000, Duration.ofMillis(150)), this.bank);
		patiently().until(() -> cluster.look((table) -> table.isJob("bank.book")));
		return cluster;
	}

	record Booking(String customer, int number) {
	}

	static class Bank {

		private final Queue<Booking> booked = new ConcurrentLinkedQueue<>();

		private final CompletableFuture<Boolean> released = new CompletableFuture<>();

		private volatile boolean down;

		@Durable(name = "bank.book", perKey = 1, key = "customer", attempts = 1)
		void book(Booking booking) {
			if (this.down) {
				throw new IllegalStateException("The bank is down");
			}
			this.booked.add(booking);
		}

		@Durable(name = "bank.transfer")
		String transfer(Booking booking, Steps steps) {
			steps.await("approval", Boolean.class);
			try {
				steps.call("mail", "bank.mail", booking, Void.class);
				return "by mail";
			}
			catch (StepFailedException ex) {
				return "by letter";
			}
		}

		@Durable(name = "bank.mail", atOnce = 1)
		void mail(Booking booking) {
			this.booked.add(booking);
			this.released.join();
		}

	}

}
