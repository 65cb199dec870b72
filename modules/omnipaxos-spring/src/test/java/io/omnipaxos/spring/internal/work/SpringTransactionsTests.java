package io.omnipaxos.spring.internal.work;

import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.spring.internal.work.StartTable.StartRow;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepTracing;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

/** Starts and steps in the transactions of an application, whose database is H2. */
class SpringTransactionsTests {

	final DataSource dataSource = newDatabase();

	final JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);

	final PlatformTransactionManager manager = newManager(this.dataSource);

	final TransactionTemplate transactions = new TransactionTemplate(this.manager);

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	final DurableWork work = this.runner.work();

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	DataSource newDatabase() {
		return new DriverManagerDataSource("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
	}

	PlatformTransactionManager newManager(DataSource database) {
		return new JdbcTransactionManager(database);
	}

	boolean awaitsStarts() {
		return true;
	}

	@BeforeEach
	void start() {
		this.jdbc.execute("CREATE TABLE booking (name VARCHAR(100))");
		this.context.registerBean(WorkRunner.class, () -> this.runner);
		this.context.registerBean(PlatformTransactionManager.class, () -> this.manager);
		this.context.registerBean(Orders.class,
				() -> new Orders(this.jdbc, this.transactions, new AtomicInteger(), new CompletableFuture<>()));
		this.context.registerBean(DurableMethods.class, () -> {
			DurableMethods methods = new DurableMethods(this.context.getBeanFactory(),
					this.context.getBeanProvider(WorkRunner.class));
			methods.awaitStarts(awaitsStarts());
			return methods;
		});
		this.context.register(Transactions.class);
		this.context.registerBean(Stays.Rooms.class, () -> new Stays.Rooms(this.jdbc));
		this.context.registerBean(Stays.class);
		this.node.start();
		this.context.refresh();
	}

	/** Until the relay has read the table, no start is left to it, even without room. */
	void awaitRelay() {
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.context.getBean(DurableMethods.class))
				.extracting("transactions.tables.starts.relayPlace")
				.isNotNull());
	}

	@AfterEach
	void stop() {
		this.context.close();
		this.node.stop(Duration.ofSeconds(1));
	}

	@Test
	void aWorkflowStartsIfAndOnlyIfItsTransactionCommits() {
		this.transactions.executeWithoutResult((status) -> {
			assertThat(get(this.work.start("rolled back", Orders::fulfil, "book"))).isTrue();
			status.setRollbackOnly();
		});
		this.transactions.executeWithoutResult((status) -> {
			assertThat(get(this.work.start("committed", Orders::fulfil, "Bücher 📚"))).isTrue();
			assertThat(get(this.work.status("committed"))).isEmpty();
		});

		assertThat(get(this.work.result("committed", String.class))).isEqualTo("Bücher 📚");
		assertThat(get(this.work.status("rolled back"))).isEmpty();
		Awaitility.await().until(() -> this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start").isEmpty());
	}

	@Test
	void manyJobsStartIfAndOnlyIfTheirTransactionCommits() {
		List<String> skus = IntStream.range(0, 520).mapToObj((number) -> "Bücher " + number).toList();
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.enqueueAll("orders.fulfil", skus));
			status.setRollbackOnly();
		});
		List<String> ids = this.transactions.execute((status) -> get(this.work.enqueueAll("orders.fulfil", skus)));

		assertThat(ids).extracting((id) -> get(this.work.result(id, String.class))).isEqualTo(skus);
		assertThat(get(this.work.list(WorkFilter.ALL, null, 1000))).hasSameSizeAs(skus);
		Awaitility.await().until(() -> this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start").isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "set", "declared", "declared and caught" })
	void aStepHasTheIsolationThatItSetsOrItsServiceDeclaresAndTakesEffectOnce(String how) {
		get(this.work.start(how, Stays::book, how));

		assertThat(get(this.work.result(how, Integer.class))).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
		assertThat(this.jdbc.queryForList("SELECT name FROM booking", String.class)).containsExactly(how);
	}

	@Test
	@Tag("long")
	void aFullHeapRollsATransactionBackButKeepsAStartThatWasAccepted() {
		awaitRelay();
		Room room = Room.of(this.node.log(WorkRunner.log()));
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("accepted", Orders::fulfil, "book"));
			room.measured("other", 2 * room.limit());
		});
		assertThatThrownBy(() -> this.transactions.execute((status) -> {
			this.jdbc.update("INSERT INTO booking VALUES ('refused')");
			return this.work.start("refused", Orders::fulfil, "book");
		})).isInstanceOf(WorkRefusedException.class);
		assertThatThrownBy(
				() -> this.transactions.execute((status) -> this.work.enqueueAll("orders.fulfil", List.of("book"))))
			.isInstanceOf(WorkRefusedException.class);
		assertThat(this.jdbc.queryForList("SELECT * FROM booking")).isEmpty();
		assertThat(get(this.work.status("accepted"))).isEmpty();

		room.measured("other", 0);
		Awaitility.await().until(() -> get(this.work.status("accepted")).isPresent());
	}

	@Test
	void aStartWithoutARowGetsItsRoomBeforeTheCommit() {
		Room room = Room.of(this.node.log(WorkRunner.log()));
		room.limit(100_000);
		this.transactions.setReadOnly(true);
		assertThatThrownBy(() -> this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("large", Orders::fulfil, "x".repeat(100_000)));
			get(this.work.start("too many", Orders::fulfil, "book"));
		})).isInstanceOf(WorkRefusedException.class);

		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("accepted", Orders::fulfil, "book"));
			room.measured("other", 2 * room.limit());
		});
		assertThat(get(this.work.status("accepted"))).isPresent();
	}

	@Test
	void aStartAfterASavepointIsRolledBackWithIt() {
		TransactionTemplate nested = new TransactionTemplate(this.manager);
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		this.transactions.executeWithoutResult((outer) -> {
			get(this.work.start("outer", Orders::fulfil, "book"));
			nested.executeWithoutResult((inner) -> {
				get(this.work.start("inner", Orders::fulfil, "book"));
				get(this.work.enqueueAll("orders.fulfil", List.of("one", "two")));
				inner.setRollbackOnly();
			});
		});
		assertThatOnlyStartIs("outer");
	}

	@Test
	void aStartThatACrashHasLeftInTheTableIsPassedOn() {
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("crashed", Orders::fulfil, "book"));
			// As if another process had written it, and not come to its callbacks.
			this.jdbc.update("UPDATE omnipaxos_work_start SET process_key = ?, created_at = 0",
					UUID.randomUUID().toString());
			TransactionSynchronizationManager.clearSynchronization();
			TransactionSynchronizationManager.initSynchronization();
		});
		this.context.stop();
		this.context.start();
		Awaitility.await().until(() -> get(this.work.status("crashed")).isPresent());
	}

	/** The manual of the previous release advises that. */
	@Test
	void aWorkflowIsStartedInACallbackAfterTheCommit() {
		this.transactions.executeWithoutResult(
				(status) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						get(SpringTransactionsTests.this.work.start("commit", Orders::fulfil, "book"));
					}

					@Override
					public void afterCompletion(int status) {
						get(SpringTransactionsTests.this.work.start("completion", Orders::fulfil, "pen"));
					}

				}));
		assertThat(get(this.work.result("commit", String.class))).isEqualTo("book");
		assertThat(get(this.work.result("completion", String.class))).isEqualTo("pen");
	}

	@Test
	void aTransactionThatCannotStoreAStartPassesItOnAfterItsCommit() {
		TransactionTemplate reading = new TransactionTemplate(this.manager);
		reading.setReadOnly(true);
		reading.executeWithoutResult((status) -> get(this.work.start("reading", Orders::fulfil, "book")));
		reading.executeWithoutResult((status) -> {
			get(this.work.start("rolled back", Orders::fulfil, "book"));
			status.setRollbackOnly();
		});
		assertThat(get(this.work.status("reading"))).isPresent();
		assertThat(get(this.work.status("rolled back"))).isEmpty();
	}

	@Test
	void anArgumentThatNoEntryCanHoldIsRefusedBeforeTheCommit() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.transactions
			.executeWithoutResult((status) -> get(this.work.start("large", Orders::fulfil, "x".repeat(2 << 20)))));
	}

	@Test
	void theMdcCountsForTheSizeOfAStart() {
		traceWith(2 << 20);

		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.transactions.execute((status) -> this.work.start("large", Orders::fulfil, "book")))
			.withMessageContaining("MDC");
	}

	@Test
	@Tag("full")
	void aBulkThatExceedsTheHeapIsRefusedBeforeItsFirstRow() {
		Room room = Room.of(this.node.log(WorkRunner.log()));
		room.limit(4 * Runtime.getRuntime().maxMemory());
		room.measured("other", Runtime.getRuntime().maxMemory());
		traceWith(100_000);

		this.transactions.executeWithoutResult((status) -> {
			assertThatThrownBy(
					() -> get(this.work.enqueueAll("orders.fulfil", Collections.nCopies(10_000_000, "book"))))
				.isInstanceOf(WorkRefusedException.class)
				.hasMessageContaining("several transactions");
			get(this.work.start("small", Orders::fulfil, "book"));
		});

		assertThatOnlyStartIs("small");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aTransactionReleasesTheHeapOfItsStarts(boolean commits) {
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("one", Orders::fulfil, "book"));
			assertThat(this.work).extracting("budget.total").isNotEqualTo(0L);
			if (!commits) {
				status.setRollbackOnly();
			}
		});

		Awaitility.await().untilAsserted(() -> assertThat(this.work).extracting("budget.total").isEqualTo(0L));
	}

	/** Unlike a list, a question about an ID waits for its start. */
	private void assertThatOnlyStartIs(String id) {
		if (!awaitsStarts()) {
			get(this.work.status(id));
		}
		assertThat(get(this.work.list(WorkFilter.ALL, null, 9))).extracting(WorkStatus::id).containsExactly(id);
	}

	private void traceWith(int characters) {
		Map<String, String> trace = Map.of("request", "x".repeat(characters));
		this.runner.trace(new StepTracing() {

			@Override
			public Map<String, String> start(String id, String method) {
				return trace;
			}

		});
	}

	@Test
	void theOldRowsOfAWorkflowThatRestartsAreRemoved() {
		get(this.work.start("endless", Orders::renew, 1));
		Awaitility.await().until(() -> "go".equals(get(this.work.status("endless")).orElseThrow().step()));
		// Until the method has stopped at that step, its rows may still be needed.
		Awaitility.await()
			.until(() -> get(this.work.status("endless")).orElseThrow().state() == WorkStatus.State.WAITING);
		assertThat(this.jdbc.update("UPDATE omnipaxos_work_step SET created_at = 0")).isEqualTo(2);

		new StartRelay(WorkTables.of(this.manager, "default", false), this.runner).removeOldSteps();

		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_step")).isEmpty();
	}

	@Test
	void oldRowsAreReadInPagesAndThoseThatStayHoldBackNoOthers() throws Exception {
		WorkTables tables = WorkTables.of(this.manager, "default", false);
		for (int row = 0; row < 7; row++) {
			tables.steps().once((row < 3) ? "busy" : "forgotten", new UUID(0, row).toString(), () -> "1");
		}
		get(this.work.start("busy", Orders::importInPlainStep, "file"));
		this.jdbc.update("UPDATE omnipaxos_work_step SET created_at = 0");
		assertThat(tables.steps().olderThan(1, "0", 2)).hasSize(2);

		new StartRelay(tables, this.runner).removeOldSteps(2);

		this.context.getBean(Orders.class).ended().complete(0);
		assertThat(this.jdbc.queryForList("SELECT work_id FROM omnipaxos_work_step", String.class))
			.containsExactly("busy", "busy", "busy");
	}

	@Test
	void aStepRollsBackWhenItFailsAndItsRowIsKeptForAWeek() {
		get(this.work.start("booked", Orders::book, "Zoë"));
		assertThat(get(this.work.result("booked", String.class))).isEqualTo("Zoë 2");
		assertThat(this.jdbc.queryForList("SELECT name FROM booking", String.class)).containsExactly("attempt 2");

		StartRelay relay = new StartRelay(WorkTables.of(this.manager, "default", false), this.runner);
		relay.removeOldSteps();
		assertThat(this.jdbc.update("UPDATE omnipaxos_work_step SET created_at = 0")).isOne();
		relay.removeOldSteps();
		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_step")).isEmpty();
	}

	/**
	 * A node has crashed or was cut off between the commit and the storing of the result.
	 */
	@Test
	void aStepWhoseTransactionHasCommittedDoesNotRunAgain() throws Exception {
		WorkTables tables = WorkTables.of(this.manager, "default", false);
		for (Optional<String> result : List.of(Optional.of(" \"Zoë\""), Optional.<String>empty())) {
			String key = UUID.randomUUID().toString();
			assertThat(tables.steps().once("order", key, () -> result.orElse(null))).isEqualTo(result.orElse(null));
			assertThat(tables.steps().once("order", key, () -> "\"again\""))
				.isEqualTo(result.map((json) -> " \"Zo\\u00eb\"").orElse(null));
		}
	}

	/** MySQL, Oracle and H2 commit before a statement such as CREATE TABLE. */
	@Test
	void aStepThatFailsAfterACommitInItsMiddleRunsAgain() throws Exception {
		WorkTables tables = WorkTables.of(this.manager, "default", false);
		String key = UUID.randomUUID().toString();
		assertThatIOException().isThrownBy(() -> tables.steps().once("order", key, () -> {
			DataSourceUtils.getConnection(this.dataSource).commit();
			throw new IOException("The import has failed");
		}));
		assertThat(tables.steps().once("order", key, () -> "1")).isEqualTo("1");
	}

	/** After a deadlock, MySQL rolls back, and continues with a new transaction. */
	@Test
	void aStepThatReturnsAfterARollbackInItsMiddleFails() {
		WorkTables tables = WorkTables.of(this.manager, "default", false);
		assertThatIllegalStateException()
			.isThrownBy(() -> tables.steps().once("order", UUID.randomUUID().toString(), () -> {
				DataSourceUtils.getConnection(this.dataSource).rollback();
				this.jdbc.update("INSERT INTO booking VALUES ('second half')");
				return "1";
			}));
		assertThat(this.jdbc.queryForList("SELECT * FROM booking")).isEmpty();
	}

	@Test
	void aStepThatReturnsAfterItsTimeoutIsRolledBack() {
		get(this.work.start("late", Orders::bookLate, "Zoë"));
		this.context.getBean(Orders.class).ended().orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
		assertThat(this.jdbc.queryForList("SELECT * FROM booking")).isEmpty();
	}

	/** A data source that does not tell its size counts as a pool of ten. */
	@Test
	void stepsLeaveAFifthOfThePool() {
		runSixTransactionalAndSixPlainSteps(7);
	}

	void runSixTransactionalAndSixPlainSteps(int atOnce) {
		List<String> ids = IntStream.range(0, 12).mapToObj((number) -> "import-" + number).toList();
		Orders orders = this.context.getBean(Orders.class);
		ids.subList(0, 6).forEach((id) -> get(this.work.start(id, Orders::importAll, id)));
		ids.subList(6, 12).forEach((id) -> get(this.work.start(id, Orders::importInPlainStep, id)));

		Awaitility.await().during(Duration.ofMillis(300)).until(() -> orders.attempts().get() == atOnce);
		get(this.work.start("another method", Stays::book, "set"));
		get(this.work.result("another method", Integer.class));
		orders.ended().complete(0);
		ids.forEach((id) -> get(this.work.result(id, Integer.class)));
		assertThat(orders.attempts()).hasValue(12);
	}

	/** Both may have the default name of a cluster. */
	@Test
	void theStartsOfAnotherApplicationStayInTheTable() {
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("other", Orders::fulfil, "book"));
			this.jdbc.update(
					"UPDATE omnipaxos_work_start SET process_key = ?, created_at = 0,"
							+ " content = REPLACE(content, 'orders.fulfil', 'invoices.send')",
					UUID.randomUUID().toString());
		});
		assertThat(get(this.work.status("other"))).isEmpty();
		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start")).hasSize(1);
	}

	/**
	 * A developer's machine or a test may have the name and the database of production.
	 */
	@Test
	void aLocalClusterOnlyTakesTheStartsOfLocalOnes() {
		WorkTables deployed = WorkTables.of(this.manager, "shop", false);
		WorkTables local = WorkTables.of(this.manager, "shop", true);
		assertThat(List.of(deployed, local)).allMatch(WorkTables::isUsable);
		this.transactions.executeWithoutResult((status) -> {
			deployed.starts().add(List.of("deployed"));
			local.starts().add(List.of("local"));
		});

		assertThat(startsFor(WorkTables.of(this.manager, "shop", true))).containsExactly("local");
		assertThat(startsFor(WorkTables.of(this.manager, "shop", false))).containsExactlyInAnyOrder("deployed",
				"local");
	}

	private static Collection<String> startsFor(WorkTables tables) {
		List<StartRow> rows = tables.starts().oldest(StartRow.BEFORE_ALL, Long.MAX_VALUE, true, StartTable.PAGE);
		return tables.starts().contentsOf(rows.stream().map(StartRow::key).toList()).values();
	}

	@Test
	@Tag("full")
	void theRelayScansTheTableNeitherForEachPageNorWhileTheHeapIsFull() {
		WorkTables tables = spy(WorkTables.of(this.manager, "shop", false));
		StartTable starts = spy(tables.starts());
		given(tables.starts()).willReturn(starts);
		tables.require();
		get(this.work.pause("orders.fulfil"));
		this.transactions.executeWithoutResult((status) -> tables.starts()
			.add(IntStream.range(0, 5 * StartTable.PAGE)
				.mapToObj((number) -> new Start("order-" + number, "orders.fulfil", "\"book\"", null).text())
				.toList()));
		StartRelay relay = new StartRelay(tables, this.runner);
		Room room = Room.of(this.node.log(WorkRunner.log()));

		room.measured("other", 2 * room.limit());
		IntStream.range(0, 3).forEach((pass) -> get(relay.request()));
		verify(starts).oldest(any(), anyLong(), anyBoolean(), anyInt());

		room.measured("other", 0);
		get(relay.request());
		verify(starts, atMost(4)).oldest(any(), anyLong(), anyBoolean(), anyInt());
		assertThat(get(this.work.list(WorkFilter.ALL, null, 1000))).hasSize(5 * StartTable.PAGE);
	}

	@Test
	void aBeanSaysThatTheClusterIsLocal() {
		StaticListableBeanFactory beans = new StaticListableBeanFactory();
		beans.addBean("manager", this.manager);
		beans.addBean("formation", new LocalCluster() {
		});
		SpringTransactions local = new SpringTransactions(beans, this.runner);
		this.transactions.executeWithoutResult((status) -> {
			local.defer("local", CompletableFuture::join);
			assertThat(this.jdbc.queryForObject("SELECT process_key FROM omnipaxos_work_start", String.class))
				.startsWith("L");
			status.setRollbackOnly();
		});
	}

	/** A cluster takes the workflows that it does not know for ended. */
	@Test
	void aLocalAndADeployedClusterOnlyDeleteTheirOwnSteps() throws Exception {
		for (boolean local : new boolean[] { true, false }) {
			WorkTables own = WorkTables.of(this.manager, "shop", local);
			WorkTables other = WorkTables.of(this.manager, "shop", !local);
			String key = UUID.randomUUID().toString();
			other.steps().once("unfinished", key, () -> "1");
			own.steps().once("forgotten", UUID.randomUUID().toString(), () -> "1");
			this.jdbc.update("UPDATE omnipaxos_work_step SET created_at = 0");

			new StartRelay(own, this.runner).removeOldSteps();

			assertThat(this.jdbc.queryForList("SELECT work_id FROM omnipaxos_work_step", String.class))
				.containsExactly("unfinished");
			assertThat(own.steps().once("unfinished", key, () -> "2")).as("after a move to the other mode")
				.isEqualTo("1");
			other.steps().remove(List.of(key));
		}
	}

	@Test
	void startsOfARemovedMethodDoNotHoldBackLaterOnes() {
		this.transactions.executeWithoutResult((status) -> {
			get(this.work.start("later", Orders::fulfil, "book"));
			String start = this.jdbc.queryForObject("SELECT content FROM omnipaxos_work_start", String.class);
			String crashed = UUID.randomUUID().toString();
			this.jdbc.update("UPDATE omnipaxos_work_start SET process_key = ?, created_at = 1", crashed);
			for (int row = 0; row <= StartTable.PAGE; row++) {
				this.jdbc.update("INSERT INTO omnipaxos_work_start VALUES (?, 'default', ?, 0, ?)",
						UUID.randomUUID().toString(), crashed, start.replace("orders.fulfil", "orders.removed"));
			}
		});
		StartRelay relay = new StartRelay(WorkTables.of(this.manager, "default", false), this.runner);
		get(relay.request());
		get(relay.request());

		assertThat(get(this.work.status("later"))).isPresent();
		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start")).hasSize(StartTable.PAGE + 1);
	}

	static <T> T get(CompletableFuture<T> future) {
		return future.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
	}

	@EnableTransactionManagement
	static class Transactions {

	}

}
