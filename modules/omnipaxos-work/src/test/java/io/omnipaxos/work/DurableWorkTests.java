package io.omnipaxos.work;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.work.Orders.Order;
import io.omnipaxos.work.Orders.Receipt;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.client.DefaultDurableWork;
import org.awaitility.Awaitility;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Works on three nodes that all run. */
class DurableWorkTests {

	private static final Orders orders = new Orders();

	private static final Trials trials = new Trials();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(orders, trials, new BookImport(), new PenImport());
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aWorkIsDoneOnceThoughItIsStartedTwice() {
		assertThat(answer(cluster.work(0).start("order-1", Orders::fulfil, Order.BOOKS))).isTrue();
		assertThat(answer(cluster.work(1).start("order-1", Orders::fulfil, Order.BOOKS))).isFalse();
		CompletableFuture<Receipt> receipt = cluster.work(2).result("order-1", Receipt.class);
		awaitStep("order-1", "cool off");

		cluster.pass(Duration.ofDays(2));
		awaitStep("order-1", "approval");
		assertThat(answer(cluster.work(1).answer("order-1", "approval", true))).isTrue();
		assertThat(answer(cluster.work(2).answer("order-1", "approval", false))).isFalse();

		assertThat(answer(receipt).parcels()).containsExactly("ship book!", "ship pen!");
		assertThat(orders.done).filteredOn((call) -> call.startsWith("pay ")).hasSize(1);
		assertThat(answer(cluster.work(0).result("order-1", Receipt.class))).isEqualTo(receipt.join());
		assertThat(answer(cluster.work(0).status("order-1")).orElseThrow().state()).isEqualTo(State.DONE);
	}

	@Test
	void aStepIsRunAgainWithTheSameKeyUntilItSucceeds() {
		answer(cluster.work(0).start("again", Trials::twice, "again"));
		awaitStep("again", "try");
		assertThat(answer(cluster.work(1).status("again")).orElseThrow().reason())
			.isEqualTo("attempt 1 failed: java.lang.IllegalStateException: not yet");
		cluster.pass(Trials.PAUSE.multipliedBy(2));
		assertThat(answer(cluster.work(1).result("again", Integer.class))).isEqualTo(2);
		assertThat(trials.keys).hasSize(2).containsOnly(trials.keys.get(0));
	}

	/** A follower may ask for the result before the leader has decided the start. */
	@Test
	@Tag("full")
	void callersNeedNotWaitForTheStart() {
		for (int i = 0; i < 60; i++) {
			DurableWork work = cluster.work(i % 3);
			String id = "at once " + i;
			work.start(id, Trials::ask, "x");
			work.answer(id, "number", 5);
			assertThat(answer(work.status(id))).isPresent();
			assertThat(answer(work.result(id, int.class))).isEqualTo(6);
		}
	}

	@Test
	void aResultThatIsNotAwaitedAnyMoreTakesNoMemory() {
		DefaultDurableWork work = (DefaultDurableWork) cluster.work(0);
		answer(work.start("impatient", Trials::ask, "x"));
		work.result("impatient", int.class).cancel(false);
		// Results of earlier tests are removed on other threads.
		Awaitility.await().until(work.results()::isIdle);
	}

	@Test
	void aWorkThatFailedIsRetriedFromItsFailedStep() {
		answer(cluster.work(0).start("fail", Trials::fail, "fail"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(cluster.work(1).result("fail", String.class)))
			.withCauseInstanceOf(WorkFailedException.class)
			.withMessageContaining("The step 'broken' failed: java.lang.IllegalStateException: it is broken");
		assertThat(answer(cluster.work(1).list(State.FAILED, 10))).extracting(WorkStatus::id).contains("fail");

		trials.broken = false;
		answer(cluster.work(2).retry("fail"));
		assertThat(answer(cluster.work(1).result("fail", String.class))).isEqualTo("repaired");
		assertThat(trials.before).hasValue(1);
	}

	@Test
	void aCancelledWorkIsUndone() {
		answer(cluster.work(0).start("cancel", Trials::undo, "cancel"));
		awaitStep("cancel", "answer");
		answer(cluster.work(1).cancel("cancel"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(cluster.work(1).result("cancel", String.class)))
			.withMessageContaining("The workflow 'cancel' has no result: it was cancelled");
		assertThat(trials.undone).containsExactly("second", "first");
		answer(cluster.work(1).cancel("cancel"));
	}

	@Test
	void aStepThatFailedInTheMethodIsRepeatedWhenTheWorkIsCancelled() {
		DurableWork work = cluster.work(0);
		answer(work.start("back", Trials::giveBack, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("back", String.class)));
		answer(work.cancel("back"));
		awaitStep("back", "back");
		cluster.pass(Trials.PAUSE.multipliedBy(2));
		Awaitility.await().until(() -> answer(work.status("back")).orElseThrow().state() == State.CANCELLED);
		assertThat(trials.backs).hasValue(3);
	}

	@Test
	void aWrongAnswerCanBeReplaced() {
		DurableWork work = cluster.work(0);
		answer(work.start("wrong", Trials::ask, "x"));
		answer(work.answer("wrong", "after", "an answer with the name of a step"));
		answer(work.answer("wrong", "number", "text"));
		Awaitility.await()
			.until(() -> answer(work.status("wrong"))
				.filter((status) -> status.state() == State.WAITING && "number".equals(status.step()))
				.isPresent() && answer(work.answer("wrong", "number", 5)));
		assertThat(answer(work.result("wrong", int.class))).isEqualTo(6);
	}

	@Test
	void anAnswerCanBeOneOfASealedType() {
		DurableWork work = cluster.work(0);
		answer(work.start("sealed", Trials::decide, "x"));
		answer(work.answer("sealed", "decision", new Approved("me")));
		assertThat(answer(work.result("sealed", String.class))).isEqualTo("me");
	}

	@Test
	void aRetryRunsAFailedStepThatTheMethodHasCaughtAndNoneThatIsDone() {
		DurableWork work = cluster.work(0);
		answer(work.start("caught", Trials::caught, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("caught", String.class)))
			.withMessageContaining("Not shipped");
		trials.shipsBroken = false;
		answer(work.retry("caught"));
		awaitStep("caught", "mail");
		answer(work.retry("caught"));
		Awaitility.await().untilAtomic(trials.mails, Matchers.greaterThan(1));
		assertThat(trials.ships).hasValue(2);
	}

	@Test
	void aStepWhoseResultCannotBeStoredRunsOnce() {
		DurableWork work = cluster.work(0);
		answer(work.start("unstorable", Trials::unstorable, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("unstorable", String.class)))
			.withMessageContaining("The result of the step 'list' can't be stored");
	}

	@Test
	void aNumberInAnObjectKeepsItsClass() {
		DurableWork work = cluster.work(0);
		answer(work.start("same", Trials::number, "x"));
		assertThat(answer(work.result("same", String.class))).isEqualTo("Long");
	}

	@Test
	void methodsWithOneNameAreToldApart() {
		DurableWork work = cluster.work(0);
		answer(work.start("text", (DurableMethod<Trials, String>) Trials::same, "x"));
		answer(work.start("number", (DurableMethod<Trials, Integer>) Trials::same, 5));
		assertThat(answer(work.result("text", String.class))).isEqualTo("text");
		assertThat(answer(work.result("number", String.class))).isEqualTo("number");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> work.start("object", (DurableMethod<Trials, Object>) Trials::same, "x"))
			.withMessageContaining("Trials.same is no method of a bean with @Durable");
	}

	@Test
	void aReferenceNamesABeanThoughOthersInheritItsMethod() {
		DurableWork work = cluster.work(0);
		answer(work.start("pens", PenImport::load, "x"));
		assertThat(answer(work.result("pens", String.class))).isEqualTo("PenImport");
		answer(work.start("books", BookImport::load, "x"));
		assertThat(answer(work.result("books", String.class))).isEqualTo("BookImport");
		assertThatIllegalArgumentException().isThrownBy(() -> work.start("any", Import::load, "x"))
			.withMessageEndingWith("$Import.load. Pass one of the names [bookImport.load, penImport.load]");
	}

	@Test
	void callbacksMayWaitThoughTheyAreMany() {
		DurableWork work = cluster.work(0);
		answer(work.start("slow callbacks", Trials::ask, "x"));
		AtomicInteger waiting = new AtomicInteger();
		Semaphore end = new Semaphore(0);
		// Those of a result that is there already would run in this thread.
		for (int i = 0; i < 50; i++) {
			work.result("slow callbacks", int.class).thenAccept((result) -> {
				waiting.incrementAndGet();
				end.acquireUninterruptibly();
			});
		}
		answer(work.answer("slow callbacks", "number", 5));
		Awaitility.await().untilAtomic(waiting, Matchers.is(50));
		assertThat(answer(work.status("slow callbacks"))).isPresent();
		end.release(50);
	}

	@Test
	void whatCannotWorkIsRefused() {
		DurableWork work = cluster.work(0);
		assertThatIllegalArgumentException().isThrownBy(() -> work.start("x", Trials::notDurable, "x"))
			.withMessageContaining(".Trials.notDurable is no method of a bean with @Durable");
		assertThatIllegalArgumentException().isThrownBy(() -> work.start("x", "orders.full", "x"))
			.withMessageContaining("There is no method 'orders.full' with @Durable, but [");
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> answer(work.cancel("nothing")))
			.withCauseInstanceOf(WorkRefusedException.class);
		answer(work.start("named", Trials::sameName, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("named", String.class)))
			.withMessageContaining("Two steps are called 'same'");
	}

	@Test
	void twoBeansOfOneClassAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> new WorkCluster(new Orders(), new Orders()))
			.withMessageContaining("Two beans have")
			.withMessageContaining("Give one bean a subclass");
	}

	@Test
	void anotherWayIsNoticedBeforeItIsTaken() {
		answer(cluster.work(0).start("way", Trials::lost, "x"));
		awaitStep("way", "pause");
		cluster.pass(Duration.ofHours(1));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(cluster.work(0).result("way", String.class)))
			.withMessageContaining("After its beginning, this workflow had the step 'way 1' before, and now 'way 2'");
		assertThat(trials.ways).containsExactly("way 1");
	}

	private static void awaitStep(String id, String step) {
		Awaitility.await()
			.until(() -> answer(cluster.work(0).status(id))
				.filter((status) -> status.state() == State.WAITING && step.equals(status.step()))
				.isPresent());
	}

	sealed interface Decision {

	}

	record Approved(String by) implements Decision {

	}

	record Refused(String reason) implements Decision {

	}

	abstract static class Import {

		@Durable
		String load(String argument, Steps steps) {
			return getClass().getSimpleName();
		}

	}

	static class BookImport extends Import {

	}

	static class PenImport extends Import {

	}

	static class FormerTrials {

		@Durable
		int twice(String argument, Steps steps) {
			return 0;
		}

	}

}
