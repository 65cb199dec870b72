package io.omnipaxos.work;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.DeferredStarts;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.WorkDetails;
import io.omnipaxos.work.internal.WorkRow;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.tuple;

/** Workflows on a shared database, whose table has those that rest. */
@Tag("full")
class ArchiveTests {

	/** Every work leaves the heap as soon as it can. */
	private static final Shares NONE = new Shares(1, 2, Duration.ofMillis(150));

	private static final Shares ALL = new Shares(1 << 30, 2000, Duration.ofSeconds(30));

	private final JdbcDataSource database = new JdbcDataSource();

	private final Shop shop = new Shop();

	ArchiveTests() {
		this.database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		try (JdbcSharedStorage storage = new JdbcSharedStorage(this.database, "shop")) {
			storage.createTables();
		}
	}

	@AfterEach
	void dropDatabase() {
		sql("shutdown");
	}

	@Test
	void aFinishedWorkflowHasARowWithoutACommandThatWouldStopThePreviousRelease() {
		try (WorkCluster cluster = cluster(ALL)) {
			answer(cluster.work(1).start("order-1", Shop::pay, "tea"));
			patiently().ignoreExceptions().until(() -> !sql("select id from omnipaxos_workflow").isEmpty());

			assertThat(sql("select cluster_name, id, method, state, argument, outcome, ended_at >= started_at"
					+ " from omnipaxos_workflow"))
				.containsExactly("shop", "order-1", "shop.pay", "DONE", "\"tea\"", "\"paid tea\"", "TRUE");
			JsonNode step = Values.TREES.readTree(sql("select steps from omnipaxos_workflow").get(0)).required(0);
			assertThat(step.propertyNames()).containsExactly("name", "state", "attempts", "since", "result");
			assertThat(step.required("result").asString()).isEqualTo("paid tea");
			assertThat(cluster.<Boolean>look((table) -> table.archive == null)).isTrue();
		}
	}

	@Test
	void theStepsOfAFinishedWorkflowOutlastItsNodes() {
		try (WorkCluster cluster = cluster(ALL)) {
			answer(cluster.work(1).start("order-1", Shop::pay, "tea"));
			patiently().ignoreExceptions().until(() -> !sql("select id from omnipaxos_workflow").isEmpty());
			cluster.look((table) -> {
				table.history().forget(table.work("order-1"));
				return true;
			});

			assertThat(answer(cluster.work(0).steps("order-1"))).extracting(StepStatus::name).containsExactly("pay");
		}
	}

	@Test
	void callersFindAFinishedWorkflowThatHasLeftTheHeap() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("order-1", Shop::approve, "tea"));
			assertThat(answer(work.answer("order-1", "approval", "ann"))).isTrue();
			answer(work.result("order-1", String.class));
			awaitEmptyHeap(cluster);

			assertThat(answer(work.start("order-1", Shop::approve, "coffee"))).isFalse();
			assertThatException().isThrownBy(() -> answer(work.start("order-1", Shop::pay, "tea")))
				.withMessageContaining("There is a workflow 'order-1' already");
			assertThat(cluster.status("order-1").state()).isEqualTo(State.DONE);
			assertThat(answer(work.steps("order-1"))).extracting(StepStatus::name).containsExactly("approval");
			assertThat(answer(work.answer("order-1", "approval", "ann"))).isTrue();
			assertThat(answer(work.answer("order-1", "approval", "bob"))).isFalse();
			assertThat(answer(work.result("order-1", String.class))).isEqualTo("tea for ann");
			assertThat(answer(work.progress("order-1", "item", String.class))).contains("tea");
			assertThat(answer(work.status("order-2"))).isEmpty();
			assertThatException().isThrownBy(() -> answer(work.cancel("order-2")))
				.withMessageContaining("There is no workflow 'order-2'");
			WorkDetails page = answer(inspection(cluster).details("order-1", true)).orElseThrow();
			assertThat(page).extracting(WorkDetails::argument, WorkDetails::result)
				.containsExactly("\"tea\"", "\"tea for ann\"");
		}
	}

	@Test
	void aWaitingWorkflowReturnsForAnAnswerAMessageAndACancellation() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("answered", Shop::approve, "tea"));
			answer(work.start("cancelled", Shop::approve, "tea"));
			answer(work.start("sent", Shop::collect, "tea"));
			awaitEmptyHeap(cluster);
			assertThat(answer(work.count())).containsEntry(State.WAITING, 3);
			assertThat(cluster.status("answered")).extracting(WorkStatus::step, WorkStatus::reason)
				.containsExactly("approval", "waits for an answer");
			CompletableFuture<String> awaited = cluster.work(2).result("answered", String.class);

			assertThat(answer(work.answer("answered", "approval", "ann"))).isTrue();
			assertThat(answer(awaited)).isEqualTo("tea for ann");
			answer(work.cancel("cancelled"));
			cluster.await("cancelled", State.CANCELLED);
			assertThat(answer(work.send("sent", "second", "b", "2"))).isTrue();
			awaitEmptyHeap(cluster);
			assertThat(answer(work.send("sent", "first", "a", "1"))).isTrue();
			assertThat(answer(work.result("sent", String.class))).isEqualTo("ab");
		}
	}

	@Test
	void aWaitingWorkflowReturnsForItsTimerAndItsDeadline() {
		try (WorkCluster cluster = cluster(NONE)) {
			String sleeping = waitingInTable(cluster, "shop.rest");
			String late = waitingInTable(cluster, "shop.hurry");

			assertThat(answer(cluster.work(1).result(sleeping, String.class))).isEqualTo("rested");
			assertThat(cluster.await(late, State.CANCELLED).reason()).contains("The deadline of PT3S has passed");
		}
	}

	/** On a busy machine, a short wait may end before its workflow has left the heap. */
	private static String waitingInTable(WorkCluster cluster, String method) {
		return patiently().until(() -> {
			String id = answer(cluster.work(0).enqueue(method, "tea"));
			patiently().until(() -> cluster.look((table) -> table.isInDatabase(id)));
			return cluster.status(id);
		}, (status) -> status.state() == State.WAITING).id();
	}

	@Test
	void aBacklogWaitsInTheTableAndKeepsItsOrderWhenItsWriterIsKilled() {
		List<String> ids = IntStream.range(0, 40).mapToObj("mail-%02d"::formatted).toList();
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.pause("shop.mail"));
			answer(work.start(ids.get(0), Shop::mail, ids.get(0)));
			patiently()
				.until(() -> cluster.look((table) -> table.archive != null && !table.archive.backlogs.isEmpty()));
			ids.stream().map((id) -> work.start(id, Shop::mail, id)).toList().forEach(WorkCluster::answer);
			patiently().until(() -> cluster.look((table) -> table.works().size()) == 1);
			assertThat(cluster.status("mail-20").reason()).isEqualTo("waits until its method is resumed");
			assertThat(answer(inspection(cluster).methods())).extracting(MethodRow::method, MethodRow::queued)
				.contains(tuple("shop.mail", 40));
			answer(work.cancel("mail-20"));
			cluster.await("mail-20", State.CANCELLED);

			answer(work.resume("shop.mail"));
			patiently().until(() -> this.shop.mails.size() > 5);
			long writer = cluster.look((table) -> table.workers().keySet().iterator().next());
			cluster.kill(0);
			answer(cluster.state(1, WorkTable.TYPE).submit(new WorkerCommand.Leave(writer)));
			answer(work.result("mail-39", Void.class));

			assertThat(List.copyOf(this.shop.mails).stream().distinct())
				.isEqualTo(ids.stream().filter((id) -> !id.equals("mail-20")).toList());
		}
	}

	@Test
	void aBacklogKeepsMovingWhileWritesAreBlockedAndItsRowsKeepTheirArguments() throws SQLException {
		List<String> ids = IntStream.range(0, 10).mapToObj("mail-%d"::formatted).toList();
		sql("set default_lock_timeout 60000");
		try (WorkCluster cluster = cluster(NONE); Connection blocker = this.database.getConnection()) {
			DurableWork work = cluster.work(0);
			answer(work.pause("shop.mail"));
			answer(work.start("first", Shop::mail, "first"));
			patiently()
				.until(() -> cluster.look((table) -> table.archive != null && !table.archive.backlogs.isEmpty()));
			ids.forEach((id) -> answer(work.start(id, Shop::mail, id)));
			patiently().until(() -> cluster.look((table) -> table.works().size()) == 1);
			blocker.setAutoCommit(false);
			blocker.createStatement().execute("update omnipaxos_workflow set place = place");

			answer(work.resume("shop.mail"));

			patiently().until(() -> this.shop.mails.containsAll(ids));
			NodeHealth health = new NodeHealth(cluster.running(0));
			health.check();
			patiently().atMost(Patience.LIMIT)
				.until(() -> health.reason(cluster.state(0, WorkTable.TYPE).log()),
						(reason) -> reason != null && reason.code() == HealthCode.WORKFLOW_TABLE_BLOCKED);
			// Under load, the ends that wait for their rows are dropped for lack of room.
			cluster.look((table) -> {
				table.history().ends.dropBefore(Long.MAX_VALUE);
				return true;
			});
			blocker.rollback();
			awaitEmptyHeap(cluster);
			assertThat(sql("select count(argument) from omnipaxos_workflow where state = 'DONE' and id like 'mail%'"))
				.containsExactly("10");
			patiently().until(() -> health.reason(cluster.state(0, WorkTable.TYPE).log()) == null);
		}
	}

	@Test
	void theOldRowsOfFailedWorkflowsDoNotBlockTheNextBacklog() {
		try (WorkCluster cluster = cluster(NONE)) {
			queueAndResume(cluster, "bad");
			patiently().until(() -> answer(cluster.work(0).count()).getOrDefault(State.FAILED, 0) == 4);
			patiently().until(() -> cluster.look((table) -> table.archive != null && table.archive.backlogs.isEmpty()));

			queueAndResume(cluster, "good");

			assertThat(answer(cluster.work(0).result("good-3", String.class))).isEqualTo("good");
		}
	}

	private static void queueAndResume(WorkCluster cluster, String kind) {
		DurableWork work = cluster.work(0);
		answer(work.pause("shop.check"));
		answer(work.start(kind + "-0", Shop::check, kind));
		patiently().until(() -> cluster.look((table) -> table.archive != null && !table.archive.backlogs.isEmpty()));
		IntStream.range(1, 4).forEach((i) -> answer(work.start(kind + "-" + i, Shop::check, kind)));
		patiently().until(() -> cluster
			.look((table) -> table.archive != null && table.archive.rows("shop.check", "WAITING") == 3));
		answer(work.resume("shop.check"));
	}

	@Test
	void aRowThatTheDatabaseRefusesBlocksNoOther() {
		try (WorkCluster cluster = cluster(NONE)) {
			answer(cluster.work(0).start("first", Shop::check, "good"));
			awaitEmptyHeap(cluster);
			sql("alter table omnipaxos_workflow add check (argument not like '%poison%')");

			answer(cluster.work(0).start("refused", Shop::check, "poison"));
			answer(cluster.work(0).start("last", Shop::check, "good"));

			awaitEmptyHeap(cluster);
			assertThat(sql("select id, argument from omnipaxos_workflow order by id")).containsExactly("first",
					"\"good\"", "last", "\"good\"", "refused", null);
		}
	}

	@Test
	void listsAndChangesOfManyIncludeTheTable() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(0);
			IntStream.range(0, 5).forEach((i) -> answer(work.start("done-" + i, Shop::pay, "tea")));
			IntStream.range(0, 5).forEach((i) -> answer(work.start("open-" + i, Shop::approve, "tea")));
			awaitEmptyHeap(cluster);

			assertThat(answer(work.list(WorkFilter.ALL, "done-2", 4))).extracting(WorkStatus::id)
				.containsExactly("done-3", "done-4", "open-0", "open-1");
			assertThat(answer(work.list(State.DONE, 3))).hasSize(3);
			assertThat(answer(work.list(WorkFilter.ALL.atStep("approval"), null, 10))).hasSize(5);
			Inspection.Listing latest = answer(inspection(cluster).latest(Selection.ALL, 0, 5));
			assertThat(latest.total()).isEqualTo(10);
			assertThat(latest.rows()).extracting(WorkRow::state).containsOnly("WAITING");
			assertThat(
					answer(inspection(cluster).latest(new Selection(null, "shop.pay", null, null, null), 0, 2)).total())
				.isEqualTo(5);
			assertThat(answer(inspection(cluster).ends())).extractingByKey("DONE")
				.extracting(Inspection.Ends::total)
				.isEqualTo(5);

			assertThat(answer(work.cancelAll(WorkFilter.ALL.inState(State.WAITING)))).isEqualTo(5);
			patiently().until(() -> answer(work.list(State.CANCELLED, 10)).size() == 5);
			assertThat(answer(work.list(State.WAITING, 10))).isEmpty();
		}
	}

	@Test
	void failedWorkflowsLeaveTheHeapAndOperatorsStillFindThemByTheirCause() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(0);
			for (String id : List.of("bad-0", "bad-1", "bad-2")) {
				answer(work.start(id, Shop::check, "bad"));
				cluster.await(id, State.FAILED);
			}
			answer(work.start("retrying", Shop::insist, "tea"));
			awaitEmptyHeap(cluster);
			assertThat(answer(work.count())).containsEntry(State.FAILED, 3).containsEntry(State.WAITING, 1);
			assertThat(answer(work.list(State.FAILED, 10))).hasSize(3)
				.allMatch((one) -> one.reason().contains("It is bad"));
			assertThat(answer(inspection(cluster).details("bad-1", false)).orElseThrow().toString())
				.contains("Shop.check(");
			Inspection.Cause cause = answer(inspection(cluster).causes(10)).get(0);
			assertThat(cause).extracting(Inspection.Cause::failed, Inspection.Cause::example)
				.containsExactly(3, "bad-0");
			Selection same = new Selection(null, null, null, null, cause.key());
			assertThat(answer(inspection(cluster).latest(same, 0, 2)))
				.extracting(Inspection.Listing::total, (listing) -> listing.rows().size())
				.containsExactly(3, 2);
			assertThat(answer(inspection(cluster).retry(same))).isEqualTo(3);
			awaitEmptyHeap(cluster);
			assertThat(answer(work.cancelAll(WorkFilter.ALL))).isEqualTo(3);
			patiently().until(() -> answer(work.list(State.CANCELLED, 10)).size() == 3);
			assertThat(answer(work.count())).containsEntry(State.FAILED, 0);
		}
	}

	@Test
	void aFamilyLeavesTheHeapAndReturnsForAnAnswerToTheChildOrACancellationOfTheParent() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("answered", Shop::escalate, "tea"));
			answer(work.start("cancelled", Shop::escalate, "tea"));
			awaitEmptyHeap(cluster);
			assertThat(answer(work.count())).containsEntry(State.WAITING, 4);
			answer(work.answer("answered/boss", "approval", "ann"));
			assertThat(answer(work.result("answered", String.class))).isEqualTo("tea for ann");
			answer(work.cancel("cancelled"));
			cluster.await("cancelled", State.CANCELLED);
			assertThat(cluster.status("cancelled/boss").state()).isEqualTo(State.CANCELLED);
		}
	}

	@Test
	void theHolderAndTheQueueOfAKeyLeaveTheHeapAndKeepTheirOrder() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("first", Shop::reserve, "seat"));
			answer(work.start("second", Shop::reserve, "seat"));
			awaitEmptyHeap(cluster);
			assertThat(cluster.status("second").reason()).endsWith("the same key: [first]");
			answer(work.answer("second", "paid", "bob"));
			awaitEmptyHeap(cluster);
			answer(work.answer("first", "paid", "ann"));
			answer(work.result("second", Void.class));
			assertThat(this.shop.mails).containsExactly("ann", "bob");
		}
	}

	@Test
	void queuedWorkflowsInTheTableAreListedAndOutliveTheirDeadlines() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			List<String> ids = List.of("a", "b", "c");
			ids.forEach((id) -> answer(work.start(id, Shop::renew, "tea")));
			ids.forEach((id) -> cluster.await(id, "go"));
			answer(work.pause("shop.renew"));
			ids.forEach((id) -> answer(work.answer(id, "go", "ann")));
			patiently().until(() -> sql("select id from omnipaxos_workflow where state = 'QUEUED'").size() >= 2);
			assertThat(answer(work.list(State.WAITING, 10))).extracting(WorkStatus::reason)
				.hasSize(3)
				.containsOnly("waits until its method is resumed");
			Instant deadline = answer(inspection(cluster).details("c", false)).orElseThrow().deadline();
			patiently().until(() -> Instant.now().isAfter(deadline.plusSeconds(1)));
			answer(work.resume("shop.renew"));
			ids.forEach((id) -> assertThat(answer(work.result(id, String.class))).isEqualTo("renewed"));
		}
	}

	@Test
	void erasingClearsTheRowsOfAWorkflowAndItsChildrenAndKeepsTheirIds() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("order-1", Shop::delegate, "secret"));
			answer(work.start("order-2", Shop::approve, "tea"));
			answer(work.result("order-1", String.class));
			awaitEmptyHeap(cluster);
			// Without its argument, a row does not give the steps that name the children.
			sql("update omnipaxos_workflow set argument = null where id = 'order-1'");

			answer(work.erase("order-1"));

			assertThat(sql("select id from omnipaxos_workflow where state = 'DONE'"
					+ " and concat(argument, outcome, steps, data) not like '%secret%' order by id"))
				.containsExactly("order-1", "order-1/payment");
			awaitEmptyHeap(cluster);
			assertThat(answer(work.start("order-1", Shop::delegate, "secret"))).isFalse();
			assertThatException().isThrownBy(() -> answer(work.result("order-1", String.class)))
				.withMessageContaining("its result was erased");
			assertThatException().isThrownBy(() -> answer(work.erase("order-2")))
				.withMessageContaining("can't be erased before it is finished");
			answer(work.cancel("order-2").thenCompose((cancelled) -> work.erase("order-2")));
			assertThat(sql("select argument from omnipaxos_workflow where id = 'order-2'")).containsOnlyNulls();
		}
	}

	@Test
	void aChildDoesNotReplaceAWorkflowInTheTable() {
		try (WorkCluster cluster = cluster(NONE)) {
			answer(cluster.work(0).start("order-1/payment", Shop::approve, "tea"));
			awaitEmptyHeap(cluster);

			answer(cluster.work(0).start("order-1", Shop::delegate, "tea"));

			assertThat(cluster.await("order-1", State.FAILED).reason()).contains("already");
			assertThat(cluster.status("order-1/payment").step()).isEqualTo("approval");
		}
	}

	@Test
	void onlyWorkflowsThatNeitherRestNorHaveEndedMayRepeatAStep() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(1);
			answer(work.start("done", Shop::pay, "tea"));
			answer(work.start("resting", Shop::approve, "tea"));
			awaitEmptyHeap(cluster);
			answer(work.pause("shop.mail"));
			answer(work.start("queued", Shop::mail, "tea"));
			answer(work.start("failed", Shop::check, "bad"));
			answer(work.start("retrying", Shop::insist, "tea"));
			cluster.await("failed", State.FAILED);
			cluster.await("retrying", "call");

			assertThat(answer(((DeferredStarts) work)
				.mayRepeatSteps(List.of("done", "resting", "queued", "failed", "retrying", "unknown"))))
				.containsExactly("queued", "failed", "retrying");
		}
	}

	@Test
	void anIdIsFreeOnceItsRowHasExpired() {
		try (WorkCluster cluster = cluster(NONE)) {
			DurableWork work = cluster.work(2);
			answer(work.start("old", Shop::pay, "tea"));
			answer(work.start("recent", Shop::pay, "tea"));
			awaitEmptyHeap(cluster);
			sql("update omnipaxos_workflow set place = place - %s where id = 'old'"
				.formatted(Duration.ofDays(8).toMillis()));

			// The next writer begins with a search for expired rows.
			answer(cluster.stop(0));

			patiently().until(() -> answer(work.status("old")).isEmpty());
			assertThat(answer(work.start("old", Shop::pay, "tea"))).isTrue();
			assertThat(answer(work.start("recent", Shop::pay, "tea"))).isFalse();
		}
	}

	@Test
	void aReleaseThatNoLongerWaitsWakesTheWorkflowsInTheTable() {
		try (WorkCluster cluster = new WorkCluster(this.database, NONE, new OwnRelease(this.shop))) {
			answer(cluster.work(0).start("order-1", "shop.approve", "tea"));
			awaitEmptyHeap(cluster);

			for (int node = 0; node < 3; node++) {
				cluster.close(node);
				cluster.start(node, List.of(new OwnRelease(new NextShop())));
			}

			assertThat(answer(cluster.work(0).result("order-1", String.class))).isEqualTo("tea for all");
		}
	}

	@Test
	void withoutItsTableAStateThatHasEvictedStartsNothing() {
		try (WorkCluster cluster = cluster(NONE)) {
			answer(cluster.work(0).start("order-1", Shop::pay, "tea"));
			awaitEmptyHeap(cluster);
			sql("alter table omnipaxos_workflow rename to elsewhere");
			cluster.close(1);
			cluster.start(1, List.of(this.shop));

			assertThatException().isThrownBy(() -> answer(cluster.work(1).start("order-1", Shop::pay, "tea")))
				.withMessageContaining("omnipaxos_workflow");

			sql("alter table elsewhere rename to omnipaxos_workflow");
			assertThat(answer(cluster.work(1).start("order-1", Shop::pay, "tea"))).isFalse();
		}
	}

	private WorkCluster cluster(Shares shares) {
		return new WorkCluster(this.database, shares, this.shop);
	}

	private static Inspection inspection(WorkCluster cluster) {
		return ((Inspection.Source) cluster.work(0)).inspection();
	}

	private static void awaitEmptyHeap(WorkCluster cluster) {
		patiently().until(() -> answer(cluster.state(0, WorkTable.TYPE).read((table) -> table.works().isEmpty())));
	}

	/** Returns the values of all rows. */
	private List<String> sql(String text) {
		List<String> values = new ArrayList<>();
		try (Connection connection = this.database.getConnection();
				Statement statement = connection.createStatement()) {
			ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
			while (rows != null && rows.next()) {
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					values.add(rows.getString(i));
				}
			}
			return values;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static class Shop {

		final List<String> mails = Collections.synchronizedList(new ArrayList<>());

		@Durable(name = "shop.pay")
		String pay(String item, Steps steps) {
			return steps.run("pay", String.class, (key) -> "paid " + item);
		}

		@Durable(name = "shop.check")
		String check(String item, Steps steps) {
			if (item.equals("bad")) {
				throw new IllegalStateException("It is bad");
			}
			return "good";
		}

		@Durable(name = "shop.insist")
		void insist(String item, Steps steps) {
			steps.run("call", (key) -> {
				throw new RetryAfterException(Duration.ofHours(1), null);
			});
		}

		@Durable(name = "shop.delegate")
		String delegate(String item, Steps steps) {
			return steps.call("payment", Shop::pay, item, String.class);
		}

		@Durable(name = "shop.approve")
		String approve(String item, Steps steps) {
			steps.publish("item", item);
			return item + " for " + steps.await("approval", String.class);
		}

		@Durable(name = "shop.escalate")
		String escalate(String item, Steps steps) {
			return steps.call("boss", Shop::approve, item, String.class);
		}

		@Durable(name = "shop.reserve", perKey = 1)
		void reserve(String seat, Steps steps) {
			String payer = steps.await("paid", String.class);
			steps.run("confirm", (key) -> this.mails.add(payer));
		}

		@Durable(name = "shop.renew")
		String renew(String item, Steps steps) {
			steps.deadline(Duration.ofSeconds(6));
			steps.await("go", String.class);
			return steps.run("charge", String.class, (key) -> "renewed");
		}

		@Durable(name = "shop.collect")
		String collect(String item, Steps steps) {
			return steps.next("first", String.class) + steps.next("second", String.class);
		}

		@Durable(name = "shop.rest")
		String rest(String item, Steps steps) {
			steps.sleep("night", Duration.ofSeconds(3));
			return "rested";
		}

		@Durable(name = "shop.hurry")
		void hurry(String item, Steps steps) {
			steps.deadline(Duration.ofSeconds(3));
			steps.await("never", String.class);
		}

		@Durable(name = "shop.mail", atOnce = 1)
		void mail(String id, Steps steps) {
			steps.run("send", (key) -> this.mails.add(id));
		}

	}

	static class NextShop {

		@Durable(name = "shop.approve")
		String approve(String item, Steps steps) {
			return item + " for all";
		}

	}

}
