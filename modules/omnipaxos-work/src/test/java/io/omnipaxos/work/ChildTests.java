package io.omnipaxos.work;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Works that wait for the results of others. */
class ChildTests {

	private static final Trips trips = new Trips();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(trips);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aParentWaitsForSoManyChildrenAtOnceAndGetsTheirResults() {
		DurableWork work = cluster.work(0);
		answer(work.start("trip", Trips::plan, "x"));
		cluster.await("trip/hotel", "confirmed");
		cluster.await("trip/flight", "confirmed");
		assertThat(cluster.await("trip", State.WAITING).reason()).contains("waits for its child");
		assertThat(answer(work.status("trip/car"))).isEmpty();

		for (String part : List.of("flight", "car", "hotel")) {
			cluster.await("trip/" + part, "confirmed");
			answer(work.answer("trip/" + part, "confirmed", true));
		}
		assertThat(answer(work.result("trip", String.class))).isEqualTo("[trip/hotel, trip/flight, trip/car]");
	}

	@Test
	void childrenAreUndoneBeforeTheirParent() {
		answer(cluster.work(0).start("off", Trips::plan, "x"));
		cluster.await("off/hotel", "confirmed");
		cluster.await("off/flight", "confirmed");
		answer(cluster.work(1).cancel("off"));

		cluster.await("off", State.CANCELLED);
		assertThat(trips.undone.stream().filter((id) -> id.startsWith("off")).toList())
			.containsExactlyInAnyOrder("off/hotel", "off/flight", "off")
			.endsWith("off");
	}

	@Test
	void aParentUndoesAChildThatFinishedWhileAnotherBranchWasRunning() {
		DurableWork work = cluster.work(0);
		answer(work.start("busy", Trips::busy, "x"));
		try {
			answer(trips.packing);
			cluster.await("busy/part", "confirmed");
			answer(work.answer("busy/part", "confirmed", true));
			answer(work.result("busy/part", String.class));
			answer(work.cancel("busy"));
		}
		finally {
			trips.packed.complete(true);
		}
		cluster.await("busy", State.CANCELLED);
		assertThat(trips.undone).containsOnlyOnce("busy/part");
	}

	@Test
	void aRetryOfTheParentRetriesItsFailedChild() {
		answer(cluster.work(0).start("again", Trips::strict, "again"));
		assertThat(cluster.await("again", State.FAILED).reason()).contains("The step 'part' failed", "sold out")
			.doesNotContain("Classes");

		trips.repaired.add("again");
		answer(cluster.work(0).retry("again"));
		assertThat(answer(cluster.work(0).result("again", String.class))).isEqualTo("booked");
	}

	@Test
	void aChildThatWasRetriedAloneIsUndoneWithItsParent() {
		DurableWork work = cluster.work(0);
		answer(work.start("alone", Trips::strict, "alone"));
		cluster.await("alone", State.FAILED);
		trips.repaired.add("alone");
		answer(work.retry("alone/part"));
		cluster.await("alone/part", State.DONE);
		assertThat(answer(work.result("alone/part", String.class))).isEqualTo("booked");

		answer(work.cancel("alone"));
		cluster.await("alone", State.CANCELLED);
		assertThat(trips.undone).containsOnlyOnce("alone/part");
	}

	@Test
	void aParentThatHasCaughtAFailureDoesNotTakeTheResultOfARetry() {
		DurableWork work = cluster.work(0);
		answer(work.start("caught", Trips::patient, "caught"));
		cluster.await("caught", "confirmed");
		trips.repaired.add("caught");
		answer(work.retry("caught/part"));
		cluster.await("caught/part", State.DONE);

		answer(work.retry("caught"));
		answer(work.answer("caught", "confirmed", true));
		cluster.await("caught", State.DONE);
		cluster.await("caught/part", State.CANCELLED);
		assertThat(trips.undone).containsOnlyOnce("caught/part");
	}

	@Test
	void aFailedChildIsUndoneOnceItsParentHasHandledThat() {
		answer(cluster.work(0).start("handled", Trips::lenient, "x"));
		assertThat(answer(cluster.work(0).result("handled", Boolean.class))).isTrue();
		cluster.await("handled/part", State.CANCELLED);
		assertThat(trips.undone).contains("handled/part");
	}

	@Test
	void aRetryOfManyLeavesOutAChildWhoseParentContinuesWithoutIt() {
		DurableWork work = cluster.work(0);
		answer(work.start("many-caught", Trips::patient, "many"));
		answer(work.start("many-failed", Trips::strict, "many"));
		cluster.await("many-caught", "confirmed");
		cluster.await("many-failed", State.FAILED);
		trips.repaired.add("many");
		assertThat(answer(work.retry(WorkFilter.ALL.withIdPrefix("many-")))).isEqualTo(2);
		assertThat(answer(work.result("many-failed", String.class))).isEqualTo("booked");
		answer(work.answer("many-caught", "confirmed", true));
		cluster.await("many-caught/part", State.CANCELLED);
	}

	@Test
	void aCancelledChildFailsItsStepAndIsStartedAgainByARetry() {
		answer(cluster.work(0).start("lost", Trips::single, "x"));
		cluster.await("lost/part", "confirmed");
		answer(cluster.work(0).cancel("lost/part"));
		assertThat(cluster.await("lost", State.FAILED).reason()).endsWith("it was cancelled");

		answer(cluster.work(0).retry("lost"));
		cluster.await("lost/part", "confirmed");
	}

	/** It would do in another way what the child has done. */
	@Test
	@Tag("full")
	void aParentDoesNotTakeAResultThatIsTooLongForAFailureOfItsChild() {
		answer(cluster.work(0).start("long", Trips::collect, 5));
		assertThat(cluster.await("long", State.FAILED).reason()).contains("'photo 5'", "no room for the result");
	}

	@Test
	void idsStayShortInManyGenerations() {
		answer(cluster.work(0).start("deep", Trips::deep, 5));
		assertThat(answer(cluster.work(0).result("deep", String.class))).hasSizeLessThanOrEqualTo(200);
	}

	@Test
	void aChildDoesNotTakeTheIdOfAnotherWork() {
		answer(cluster.work(0).start("taken/part", Trips::book, "x"));
		answer(cluster.work(0).start("taken", Trips::single, "x"));
		assertThat(cluster.await("taken", State.FAILED).reason())
			.isEqualTo("The child 'part' can't be started: There is a workflow 'taken/part' already");
	}

	static class Trips {

		final Queue<String> undone = new ConcurrentLinkedQueue<>();

		final Queue<String> repaired = new ConcurrentLinkedQueue<>();

		final CompletableFuture<Boolean> packing = new CompletableFuture<>();

		final CompletableFuture<Boolean> packed = new CompletableFuture<>();

		@Durable
		String plan(String argument, Steps steps) {
			steps.onCancel("undo", (key) -> this.undone.add(steps.id()));
			return steps.atOnce(2)
				.all(List.of("hotel", "flight", "car"), (part) -> steps.call(part, Trips::book, part, String.class))
				.toString();
		}

		@Durable
		void busy(String argument, Steps steps) {
			steps.all(List.of("part", "pack"), (name) -> {
				if (name.equals("part")) {
					String booking = single(argument, steps);
					steps.onCancel("give back", (key) -> this.undone.add(booking));
				}
				else {
					steps.run(name, (key) -> {
						this.packing.complete(true);
						this.packed.join();
					});
				}
				return name;
			});
		}

		@Durable
		String single(String argument, Steps steps) {
			return steps.call("part", "trips.book", argument, String.class);
		}

		@Durable
		String book(String part, Steps steps) {
			steps.onCancel("undo", (key) -> this.undone.add(steps.id()));
			steps.await("confirmed", Boolean.class);
			return steps.id();
		}

		@Durable
		String strict(String trip, Steps steps) {
			return steps.call("part", Trips::soldOut, trip, String.class);
		}

		@Durable
		boolean lenient(String trip, Steps steps) {
			try {
				return strict(trip, steps).isEmpty();
			}
			catch (StepFailedException ex) {
				return ex.isCausedBy(UnsupportedOperationException.class);
			}
		}

		@Durable
		void patient(String trip, Steps steps) {
			lenient(trip, steps);
			steps.await("confirmed", Boolean.class);
		}

		@Durable
		String soldOut(String trip, Steps steps) {
			steps.onCancel("undo", (key) -> this.undone.add(steps.id()));
			return steps.attempts(1).run("book", String.class, (key) -> {
				if (!this.repaired.contains(trip)) {
					throw new UnsupportedOperationException("sold out");
				}
				return "booked";
			});
		}

		@Durable
		boolean collect(Integer photos, Steps steps) {
			try {
				for (int photo = 1; photo <= photos; photo++) {
					steps.call("photo " + photo, Trips::photo, 900_000, String.class);
				}
				return true;
			}
			catch (StepFailedException ex) {
				return false;
			}
		}

		@Durable
		String photo(Integer length, Steps steps) {
			return "x".repeat(length);
		}

		@Durable
		String deep(Integer left, Steps steps) {
			return (left == 0) ? steps.id() : steps.call("x".repeat(100), Trips::deep, left - 1, String.class);
		}

	}

}
