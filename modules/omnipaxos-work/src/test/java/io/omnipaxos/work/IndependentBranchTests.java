package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Branches that wait or fail next to branches that are busy or wait. */
class IndependentBranchTests {

	private static final Duration SHORT = Duration.ofMillis(50);

	private static final Batches batches = new Batches();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(batches);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void everyKindOfWaitEndsWhileAnotherBranchIsBusyAndNoBranchRunsTwice() {
		DurableWork work = cluster.work(0);
		answer(work.start("busy", Batches::nextToBusy, "x"));
		patiently().until(() -> names("busy").containsAll(List.of("approval", "scan#1")));
		answer(cluster.work(1).answer("busy", "approval", "answer"));
		answer(cluster.work(2).send("busy", "scan", "message", "1"));
		assertThat(answer(work.result("busy", String.class)))
			.isEqualTo("[answer, before the sleep, child, message, retry, sleep, timeout]");
	}

	@Test
	@Tag("full")
	void aWindowOfChildrenDoesNotReplayItsBranchesForEachChild() {
		answer(cluster.work(0).start("window", Batches::window, 200));
		assertThat(cluster.work(0).result("window", int.class)).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(200);
		// A replay for every second child would run 10,000 branches.
		assertThat(batches.branches).hasValueLessThan(2000);
	}

	@Test
	void aLargeForkWhoseStepKeepsFailingBecomesStuck() {
		answer(cluster.work(0).start("outage", Batches::outage, 30));
		assertThat(cluster.await("outage", State.STUCK).step()).isEqualTo("item 29");
		answer(cluster.work(0).cancel("outage"));
		cluster.await("outage", State.CANCELLED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "step", "child", "nested" })
	void aFailedBranchIsStuckAndCanBeRetriedWhileAnotherWaits(String id) {
		DurableWork work = cluster.work(0);
		batches.broken.add(id);
		answer(work.start(id, Batches::failsNextToAWait, id));
		WorkStatus stuck = cluster.await(id, State.STUCK);
		assertThat(stuck.step()).isEqualTo("pay");
		assertThat(stuck.reason()).contains("a branch has failed", "The bank is closed");

		batches.broken.remove(id);
		answer(work.retry(id));
		patiently().until(() -> names(id).contains("receipt"));
		cluster.await(id, "approval");
		answer(work.answer(id, "approval", true));
		cluster.await(id, State.DONE);
	}

	@Test
	void theOtherBranchesOfAFailedOneContinueAndThenTheWorkFails() {
		batches.broken.add("ends");
		answer(cluster.work(0).start("ends", Batches::failsNextToAWait, "ends"));
		cluster.await("ends", State.STUCK);
		answer(cluster.work(0).answer("ends", "approval", true));
		assertThat(cluster.await("ends", State.FAILED).reason()).contains("The bank is closed");
		assertThat(names("ends")).contains("approved");
	}

	@Test
	void aFailureThatTheMethodCatchesIsNotRetriedAndIsHandledAfterAllBranches() {
		DurableWork work = cluster.work(0);
		batches.broken.add("caught");
		answer(work.start("caught", Batches::catchesNextToAWait, "caught"));
		cluster.await("caught", "approval");
		batches.broken.remove("caught");
		answer(work.retry("caught"));
		cluster.await("caught", "approval");
		assertThat(names("caught")).containsExactlyInAnyOrder("pay", "approval");

		answer(work.answer("caught", "approval", true));
		assertThat(answer(work.result("caught", String.class))).isEqualTo("apologised");
	}

	private static List<String> names(String id) {
		return answer(cluster.work(0).steps(id)).stream().map(StepStatus::name).toList();
	}

	static class Batches {

		final AtomicInteger branches = new AtomicInteger();

		final Set<String> broken = ConcurrentHashMap.newKeySet();

		private final AtomicInteger attempts = new AtomicInteger();

		@Durable
		String nextToBusy(String argument, Steps steps) {
			Queue<String> seen = new ConcurrentLinkedQueue<>();
			steps.all(() -> steps.run("busy", (key) -> patiently().until(() -> seen.size() >= 7)), () -> {
				seen.add("before the sleep");
				steps.sleep("nap", SHORT);
				seen.add("sleep");
			}, () -> seen.add(steps.await("approval", String.class)), () -> seen.add(steps.next("scan", String.class)),
					() -> steps.all(() -> seen.add(steps.await("never", String.class, SHORT).orElse("timeout")),
							() -> seen.add(steps.call("part", Batches::echo, "child", String.class))),
					() -> seen.add(steps.pauses(SHORT, SHORT).run("flaky", String.class, (key) -> {
						check(this.attempts.incrementAndGet() < 3);
						return "retry";
					})));
			return seen.stream().sorted().toList().toString();
		}

		@Durable
		String echo(String text, Steps steps) {
			return text;
		}

		@Durable
		int window(Integer children, Steps steps) {
			return steps.atOnce(2).all(IntStream.range(0, children).boxed().toList(), (child) -> {
				this.branches.incrementAndGet();
				return steps.call("part " + child, Batches::echo, "x", String.class);
			}).size();
		}

		@Durable
		void outage(Integer items, Steps steps) {
			steps.all(IntStream.range(0, items).boxed().toList(),
					(item) -> steps.pauses(SHORT, SHORT).run("item " + item, int.class, (key) -> {
						check(item == items - 1);
						return item;
					}));
		}

		@Durable
		void failsNextToAWait(String id, Steps steps) {
			Runnable approval = () -> {
				steps.await("approval", Boolean.class);
				steps.run("approved", String.class, (key) -> key);
			};
			Runnable payment = () -> {
				if (id.equals("child")) {
					steps.call("pay", Batches::pay, id, Void.class);
				}
				else {
					pay(id, steps);
				}
				steps.run("receipt", String.class, (key) -> key);
			};
			if (id.equals("nested")) {
				steps.all(() -> steps.all(approval, payment));
			}
			else {
				steps.all(approval, payment);
			}
		}

		@Durable
		String catchesNextToAWait(String id, Steps steps) {
			try {
				failsNextToAWait(id, steps);
				return "paid";
			}
			catch (StepFailedException ex) {
				return steps.run("apologise", String.class, (key) -> "apologised");
			}
		}

		@Durable
		void pay(String id, Steps steps) {
			steps.attempts(1).run("pay", (key) -> check(this.broken.contains(id)));
		}

		private static void check(boolean broken) {
			if (broken) {
				throw new IllegalStateException("The bank is closed");
			}
		}

	}

}
