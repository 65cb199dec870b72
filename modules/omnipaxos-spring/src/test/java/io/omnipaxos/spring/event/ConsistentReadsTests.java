package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.linearizability.LinearizabilityChecker;
import io.omnipaxos.test.internal.linearizability.Operation;
import io.omnipaxos.test.internal.linearizability.RegisterModel;
import io.omnipaxos.test.internal.linearizability.RegisterModel.Action;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

class ConsistentReadsTests {

	private static final Duration MOMENT = Duration.ofMillis(300);

	private final LocalCluster cluster = new LocalCluster(Seats.TYPE.log(), ProjectingApplication.ORDERS,
			ClusterLocks.log());

	private final List<ProjectingApplication> nodes = IntStream.range(0, 3)
		.mapToObj((node) -> new ProjectingApplication(this.cluster.node(node),
				ProjectingApplication.database("consistent-" + node), OfLog.class, OfState.class))
		.toList();

	@BeforeEach
	void start() {
		this.cluster.start();
	}

	@AfterEach
	void stop() {
		this.nodes.forEach(ProjectingApplication::kill);
	}

	@ParameterizedTest
	@ValueSource(strings = { "log", "state" })
	void queriesAreOnlyLinearizableAfterCatchingUp(String projection) {
		List<Operation<Action>> history = new ArrayList<>();
		for (int value = 0; value < 30; value++) {
			history.add(write(value % 3, projection, value));
			history.add(read((value + 1) % 3, projection, true));
		}
		assertThat(LinearizabilityChecker.isLinearizable(history, RegisterModel::new)).isTrue();

		this.cluster.isolate(2);
		history.add(write(0, projection, 30));
		assertThatExceptionOfType(NoQuorumException.class).isThrownBy(() -> projections(2).catchUp(projection, MOMENT));
		history.add(read(2, projection, false));
		assertThat(LinearizabilityChecker.isLinearizable(history, RegisterModel::new)).isFalse();
	}

	@Test
	void aProjectionThatIsStuckNamesItsReason() {
		this.nodes.get(0).orders().append(new Order("x".repeat(51), 1)).join();
		await().untilAsserted(() -> assertThatExceptionOfType(SubscriptionEndedException.class)
			.isThrownBy(() -> projections(0).catchUp("log", MOMENT))
			.withMessageContainingAll("1 entries behind", "too long"));
	}

	@Test
	void theRowsOfAnEarlierLogAreNotConfirmedForAnEmptyOne() {
		write(0, "log", 1);
		projections(0).catchUp("log", Patience.LIMIT);
		try (ProjectingApplication empty = new ProjectingApplication(new MemoryStorageFactory(),
				this.nodes.get(0).bean(DataSource.class), OfLog.class)) {
			assertThatExceptionOfType(SubscriptionEndedException.class)
				.isThrownBy(() -> empty.bean(Projections.class).catchUp("log", Patience.LIMIT))
				.withMessageContaining("of an earlier log");
		}
	}

	@Test
	void tablesThatLackCompactedEntriesAreNotConfirmedUntilAnOperatorAcceptsThem() {
		DataSource database = ProjectingApplication.database("accepted");
		try (ProjectingApplication restarted = new ProjectingApplication(logWithGapIn(database), database,
				OfLog.class)) {
			assertThat(new JdbcTemplate(database).update(refusal(restarted).replaceFirst(".*run: ", ""))).isOne();
			restarted.bean(Projections.class).catchUp("log", Patience.LIMIT);
		}
	}

	@Test
	void tablesThatLackCompactedEntriesAreFilledAsTheRefusalSays() {
		DataSource database = ProjectingApplication.database("filled");
		JdbcTemplate jdbc = new JdbcTemplate(database);
		MemoryStorageFactory storage = logWithGapIn(database);
		String advice;
		try (ProjectingApplication restarted = new ProjectingApplication(storage, database, OfLog.class)) {
			advice = refusal(restarted);
		}
		jdbc.update(advice.substring(advice.indexOf("DELETE"), advice.indexOf(". To accept")));

		try (ProjectingApplication filled = new ProjectingApplication(storage, database, StartingOver.class)) {
			filled.bean(Projections.class).catchUp("log", Patience.LIMIT);
			assertThat(jdbc.queryForList("SELECT seat FROM ticket", String.class))
				.containsExactlyInAnyOrder("compacted", "kept");
		}
	}

	private static MemoryStorageFactory logWithGapIn(DataSource database) {
		MemoryStorageFactory storage = new MemoryStorageFactory();
		try (ProjectingApplication without = new ProjectingApplication(storage, database)) {
			without.orders().append(new Order("compacted", 1)).join();
			without.orders().snapshot(true).join();
			without.orders().append(new Order("kept", 1)).join();
		}
		try (ProjectingApplication first = new ProjectingApplication(storage, database, OfLog.class)) {
			await().until(() -> first.orders().subscriptions().get(0).position() == 2);
		}
		return storage;
	}

	private static String refusal(ProjectingApplication application) {
		return assertThatExceptionOfType(SubscriptionEndedException.class)
			.isThrownBy(() -> application.bean(Projections.class).catchUp("log", Patience.LIMIT))
			.actual()
			.getMessage();
	}

	@Test
	void aCallInATransactionOrWithAWrongNameIsRefusedAtOnce() {
		TransactionTemplate transactions = new TransactionTemplate(
				this.nodes.get(0).bean(PlatformTransactionManager.class));
		assertThatIllegalStateException()
			.isThrownBy(() -> transactions.executeWithoutResult((status) -> projections(0).catchUp("log")))
			.withMessageContaining("before the transaction begins");
		assertThatIllegalArgumentException().isThrownBy(() -> projections(0).catchUp("lag"))
			.withMessageContaining("[log, state]");
	}

	private Operation<Action> write(int node, String projection, int value) {
		long invoked = System.nanoTime();
		ProjectingApplication application = this.nodes.get(node);
		CompletableFuture<?> written = projection.equals("log") ? application.orders().append(new Order("v" + value, 1))
				: application.seats().submit(new Book("v" + value, "Ann"));
		assertThat(written).succeedsWithin(Patience.LIMIT);
		return new Operation<>(invoked, System.nanoTime(), new RegisterModel.Write("v" + value));
	}

	private Operation<Action> read(int node, String projection, boolean catchingUp) {
		long invoked = System.nanoTime();
		if (catchingUp) {
			projections(node).catchUp(projection, Patience.LIMIT);
		}
		String value = new JdbcTemplate(this.nodes.get(node).bean(DataSource.class))
			.queryForObject("SELECT MAX(customer) FROM ticket", String.class);
		return new Operation<>(invoked, System.nanoTime(), new RegisterModel.Read(value));
	}

	private Projections projections(int node) {
		return this.nodes.get(node).bean(Projections.class);
	}

	private static void store(DataSource database, String value) {
		new JdbcTemplate(database).update("MERGE INTO ticket VALUES ('latest', ?)", value);
	}

	@Projection(name = "log")
	record OfLog(DataSource database) {

		@OnEvents
		void on(Order order) {
			store(this.database, order.item());
		}

	}

	@Projection(name = "log")
	record StartingOver(DataSource database) {

		@StartOver
		void fill(Orders snapshot) {
			new JdbcTemplate(this.database).update("DELETE FROM ticket");
			snapshot.counts().forEach((item, count) -> on(new Order(item, count)));
		}

		@OnEvents
		void on(Order order) {
			new JdbcTemplate(this.database).update("INSERT INTO ticket (seat) VALUES (?)", order.item());
		}

	}

	@Projection(name = "state")
	record OfState(DataSource database) {

		@OnEvents
		void on(Booked booked) {
			store(this.database, booked.seat());
		}

	}

}
