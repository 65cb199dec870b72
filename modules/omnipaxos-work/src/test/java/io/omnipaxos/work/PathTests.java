package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Methods that take another path, by mistake or in a new release. */
class PathTests {

	private final Map<String, Queue<String>> calls = new ConcurrentHashMap<>();

	private volatile boolean card = true;

	@Test
	void aWorkStopsBeforeTheWrongStepWhereverThatIs() {
		List<String> kinds = List.of("after all", "in a branch", "in a set", "nested", "element", "skipped");
		try (WorkCluster cluster = new WorkCluster(new Moody())) {
			kinds.forEach((kind) -> answer(cluster.work(0).start(kind, Moody::order, kind)));
			kinds.forEach((kind) -> cluster.await(kind, "packed"));
			this.card = false;
			for (String kind : kinds) {
				answer(cluster.work(0).answer(kind, "packed", true));
				assertThat(cluster.await(kind, State.FAILED).reason()).contains("'invoice', which was not run");
				assertThat(this.calls.get(kind)).contains("card").doesNotContain("invoice");
			}
		}
	}

	@Test
	@Tag("full")
	void aReleaseRemovesAnAwaitStopsUsingAResultAndAddsAStepForWorksThatHaveNotPassedIt() {
		try (WorkCluster cluster = new WorkCluster(new OwnRelease(new FirstRelease()))) {
			for (String id : List.of("unapproved", "unpaid", "shipped")) {
				answer(cluster.work(0).start(id, "order", id));
			}
			answer(cluster.work(0).answer("unapproved", "payment", true));
			answer(cluster.work(0).answer("shipped", "payment", true));
			answer(cluster.work(0).answer("shipped", "approval", true));
			cluster.await("unpaid", "payment");
			cluster.await("unapproved", "approval");
			cluster.await("shipped", "warranty");
			for (int node = 0; node < 3; node++) {
				cluster.close(node);
				cluster.start(node, List.of(new OwnRelease(new NextRelease())));
			}

			cluster.await("unapproved", "warranty");
			answer(cluster.work(0).answer("unpaid", "payment", true));
			cluster.await("unpaid", "warranty");
			cluster.pass(Duration.ofDays(1));
			this.calls.keySet().forEach((id) -> cluster.await(id, State.DONE));
			assertThat(this.calls.get("shipped")).containsExactly("reserve", "ship");
			assertThat(this.calls.get("unapproved")).containsExactly("reserve", "ship");
			assertThat(this.calls.get("unpaid")).containsExactly("reserve", "fraud check", "ship");
		}
	}

	@Test
	void aChangeHasOneAnswerInEveryRoundAndEveryRun() {
		Subscription subscription = new Subscription();
		try (WorkCluster cluster = new WorkCluster(subscription)) {
			DurableWork work = cluster.work(0);
			answer(work.start("old", Subscription::bill, 3));
			cluster.await("old", "end of 1");
			subscription.taxed = true;
			answer(work.start("new", Subscription::bill, 2));
			for (int month = 1; month <= 3; month++) {
				cluster.await("old", "end of " + month);
				answer(work.answer("old", "end of " + month, true));
			}
			List.of("end of 1", "end of 2").forEach((name) -> answer(work.answer("new", name, true)));
			List.of("old", "new").forEach((id) -> cluster.await(id, State.DONE));
			assertThat(this.calls.get("old")).containsExactly("bill 1", "bill 2", "bill 3");
			assertThat(this.calls.get("new")).containsExactly("tax 1", "bill 1", "tax 2", "bill 2");
		}
	}

	private String step(Steps steps, String name) {
		return steps.run(name, String.class, (key) -> call(steps, name));
	}

	private String call(Steps steps, String name) {
		this.calls.computeIfAbsent(steps.id(), (id) -> new ConcurrentLinkedQueue<>()).add(name);
		return name;
	}

	class Moody {

		@Durable
		void order(String kind, Steps steps) {
			String how = PathTests.this.card ? "card" : "invoice";
			Runnable pay = () -> step(steps, how);
			Runnable reserve = () -> step(steps, "reserve");
			Runnable packed = () -> steps.await("packed", Boolean.class);
			switch (kind) {
				case "after all" -> {
					steps.all(reserve);
					pay.run();
				}
				case "in a branch" -> steps.all(reserve, pay);
				case "in a set" -> steps.all(Set.of("a", "b"), (part) -> step(steps, part.equals("a") ? how : part));
				case "nested" -> steps.all(() -> steps.all(pay, reserve));
				case "element" -> steps.all(List.of(how), (name) -> step(steps, name));
				default -> {
					steps.all(packed, PathTests.this.card ? pay : () -> {
					});
					pay.run();
				}
			}
			packed.run();
		}

	}

	class Subscription {

		volatile boolean taxed;

		@Durable
		void bill(Integer months, Steps steps) {
			for (int month = 1; month <= months; month++) {
				if (this.taxed && steps.added("tax")) {
					step(steps, "tax " + month);
				}
				step(steps, "bill " + month);
				steps.await("end of " + month, Boolean.class);
			}
		}

	}

	class FirstRelease {

		@Durable(name = "order")
		void fulfil(String order, Steps steps) {
			step(steps, "reserve");
			steps.await("payment", Boolean.class);
			steps.await("approval", Boolean.class);
			step(steps, "ship");
			steps.sleep("warranty", Duration.ofDays(1));
		}

	}

	class NextRelease {

		@Durable(name = "order")
		void fulfil(String order, Steps steps) {
			steps.run("reserve", (key) -> call(steps, "reserve"));
			steps.await("payment", Boolean.class);
			if (steps.added("fraud check")) {
				step(steps, "fraud check");
			}
			step(steps, "ship");
			steps.sleep("warranty", Duration.ofDays(1));
		}

	}

}
