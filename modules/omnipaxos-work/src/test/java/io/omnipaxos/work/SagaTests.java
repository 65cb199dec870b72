package io.omnipaxos.work;

import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Works that undo themselves after a failure. */
class SagaTests {

	private static final Travel travel = new Travel();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(travel);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aFailedStepUndoesTheWorkInReverseOrderAndTheStatusNamesIt() {
		answer(cluster.work(0).start("plain", Travel::book, "sold out"));
		assertThat(cluster.await("plain", State.CANCELLED).reason()).contains("undone after a failure",
				"The step 'flight' failed", "SoldOut");
		assertThat(travel.calls.get("plain")).containsExactly("hotel", "cancel flight", "cancel hotel");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(cluster.work(1).result("plain", Void.class)))
			.withCauseInstanceOf(WorkFailedException.class)
			.withMessageContaining("SoldOut");
	}

	@Test
	void anotherExceptionWaitsForAnOperator() {
		answer(cluster.work(0).start("bug", Travel::book, "bug"));
		cluster.await("bug", State.FAILED);
		assertThat(travel.calls.get("bug")).containsExactly("hotel");
	}

	@Test
	void aFailedBranchUndoesTheChildrenThatOtherBranchesWaitFor() {
		answer(cluster.work(0).start("branches", Travel::bookAtOnce, "sold out"));
		assertThat(cluster.await("branches", State.CANCELLED).reason()).contains("SoldOut");
		assertThat(cluster.status("branches/car").state()).isEqualTo(State.CANCELLED);
		assertThat(travel.calls.get("branches")).containsExactly("hotel", "cancel flight", "cancel hotel");
	}

	@Test
	void aParentLearnsWhyItsChildWasUndone() {
		answer(cluster.work(0).start("parent", Travel::tryToBook, "sold out"));
		assertThat(answer(cluster.work(0).result("parent", Boolean.class))).isTrue();
		assertThat(travel.calls.get("parent/trip")).endsWith("cancel hotel");
	}

	@Test
	void aCompensationThatFailsIsRetriedAndTheCauseIsKept() {
		travel.closed.add("stubborn");
		answer(cluster.work(0).start("stubborn", Travel::book, "sold out"));
		assertThat(cluster.await("stubborn", State.FAILED).reason()).contains("cancel hotel");
		travel.closed.remove("stubborn");
		answer(cluster.work(0).retry("stubborn"));
		assertThat(cluster.await("stubborn", State.CANCELLED).reason()).contains("SoldOut");
		assertThat(travel.calls.get("stubborn")).containsExactly("hotel", "cancel flight", "cancel hotel");
	}

	static class Travel {

		final Map<String, Queue<String>> calls = new ConcurrentHashMap<>();

		final Set<String> closed = ConcurrentHashMap.newKeySet();

		@Durable(undoOn = SoldOut.class)
		void book(String outcome, Steps steps) {
			steps.attempts(1).onCancel("cancel hotel", (key) -> {
				if (this.closed.contains(steps.id())) {
					throw new IllegalStateException("The hotel is closed");
				}
				note(steps, "cancel hotel");
			});
			steps.run("hotel", (key) -> note(steps, "hotel"));
			steps.onCancel("cancel flight", (key) -> note(steps, "cancel flight"));
			steps.attempts(1).run("flight", (key) -> {
				throw outcome.equals("sold out") ? new SoldOut() : new IllegalStateException(outcome);
			});
		}

		@Durable(undoOn = StepFailedException.class)
		void bookAtOnce(String outcome, Steps steps) {
			steps.all(() -> steps.call("car", Travel::rent, "van", Void.class), () -> book(outcome, steps));
		}

		@Durable
		void rent(String car, Steps steps) {
			steps.await("keys", Boolean.class);
		}

		@Durable
		boolean tryToBook(String outcome, Steps steps) {
			try {
				steps.call("trip", Travel::book, outcome, Void.class);
				return false;
			}
			catch (StepFailedException ex) {
				return ex.isCausedBy(SoldOut.class);
			}
		}

		private void note(Steps steps, String call) {
			this.calls.computeIfAbsent(steps.id(), (id) -> new ConcurrentLinkedQueue<>()).add(call);
		}

	}

	static class SoldOut extends Exception {

		private static final long serialVersionUID = 1L;

	}

}
