package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Threads;
import io.omnipaxos.work.internal.state.WorkTable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Nodes that stop, or lose their connections, while a step runs. */
class HandOverTests {

	private final List<String> firstCalls = Collections.synchronizedList(new ArrayList<>());

	private final List<String> keys = Collections.synchronizedList(new ArrayList<>());

	private final List<Slow> beans = IntStream.range(0, 3).mapToObj(Slow::new).toList();

	@Test
	@Tag("full")
	void anotherNodeContinuesAfterTheLease() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)), WorkCluster.SHORT_LEASE)) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			Slow first = this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow();

			cluster.isolate(first.node);
			Awaitility.await().until(() -> this.keys.size() == 2);
			assertThat(this.keys).containsOnly(this.keys.get(0));
			Slow second = this.beans.stream().filter((bean) -> bean != first && bean.entered).findFirst().orElseThrow();
			second.answer.countDown();
			assertThat(answer(cluster.work(second.node).result("slow", Integer.class))).isEqualTo(second.node);

			first.answer.countDown();
			cluster.heal();
			assertThat(answer(cluster.work(first.node).result("slow", Integer.class))).isEqualTo(second.node);
			assertThat(this.firstCalls).hasSize(1);
		}
	}

	@Test
	@Tag("full")
	void anotherNodeContinuesBeforeTheLeaseIfAProcessHasEnded() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			cluster.kill(this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow().node);
			WorkCluster.patiently().until(() -> this.keys.size() == 2);
		}
	}

	@Test
	void aNodeThatWasRestartedDoesNotWaitForTheLeaseOfItsPreviousProcess() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			IntStream.range(0, 3).forEach(cluster::kill);
			IntStream.range(0, 3).forEach((node) -> cluster.start(node, List.of(this.beans.get(node))));
			WorkCluster.patiently().until(() -> this.keys.size() == 2);
		}
	}

	@Test
	@Tag("full")
	void aNodeBehindARelayKeepsItsWorks() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			Replicated<WorkTable> table = cluster.state(0, WorkTable.TYPE);
			Set<Long> before = answer(table.read((works) -> Set.copyOf(works.workers().keySet())));
			int leader = (int) table.log().leader().orElseThrow().value() - 1;
			int cutOff = (leader + 1) % this.beans.size();

			cluster.reject(leader, cutOff);
			// The leader only checks again once it has acted on the first refusal.
			WorkCluster.patiently()
				.until(() -> cluster.rejections() >= 2 || !cluster.state(leader, WorkTable.TYPE).log().isLeader());

			Set<Long> after = answer(
					cluster.state(cutOff, WorkTable.TYPE).read((works) -> Set.copyOf(works.workers().keySet())));
			assertThat(after).isEqualTo(before);
		}
	}

	/** A firewall may refuse connections to a node that runs. */
	@Test
	void aNodeThatWasTakenForEndedTakesPartAgain() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			this.beans.forEach((bean) -> bean.answer.countDown());
			cluster.removeWorkers();
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			cluster.await("slow", State.DONE);
		}
	}

	/** It keeps its lease, because it can still store locks. */
	@Test
	@Tag("full")
	void anotherNodeContinuesWhenOneCannotStoreWorksAnyMore() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			Slow first = this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow();
			this.beans.stream().filter((bean) -> bean != first).forEach((bean) -> bean.answer.countDown());

			CompletableFuture<Integer> result = cluster.work(first.node).result("slow", Integer.class);
			cluster.breakStorage(first.node);
			first.answer.countDown();
			int other = (first.node + 1) % this.beans.size();
			assertThat(answer(cluster.work(other).result("slow", Integer.class))).isNotEqualTo(first.node);
			assertThat(result).failsWithin(Duration.ofSeconds(40));
		}
	}

	@Test
	void aNodeThatStopsEndsItsStepAndAnotherOneContinues() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			Slow first = this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow();
			CompletableFuture<Void> stopped = cluster.stop(first.node);
			Awaitility.await().until(cluster::knowsOfAStop);
			assertThat(stopped).isNotDone();

			first.answer.countDown();
			answer(stopped);
			int other = (first.node + 1) % this.beans.size();
			assertThat(answer(cluster.work(other).result("slow", Integer.class))).isEqualTo(first.node);
			assertThat(this.keys).hasSize(1);
			assertThat(this.beans).filteredOn((bean) -> bean.ended).singleElement().isNotSameAs(first);
		}
	}

	@Test
	void aNodeThatStopsStillPassesOnAResultThatComesSoon() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			Slow running = this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow();
			int other = (running.node + 1) % this.beans.size();
			CompletableFuture<Integer> result = cluster.work(other).result("slow", Integer.class);
			answer(cluster.stop(other));
			running.answer.countDown();

			assertThat(answer(result)).isEqualTo(running.node);
		}
	}

	/** The work continues on another node, so this one will not see its end. */
	@Test
	@Tag("full")
	void aNodeThatStopsTellsThoseWhoWaitForAResult() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			Awaitility.await().until(() -> !this.keys.isEmpty());
			Slow running = this.beans.stream().filter((bean) -> bean.entered).findFirst().orElseThrow();
			int other = (running.node + 1) % this.beans.size();
			CompletableFuture<Integer> result = cluster.work(other).result("slow", Integer.class);
			answer(cluster.stop(other));

			assertThat(result).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withCauseInstanceOf(OutcomeUnknownException.class);
			running.answer.countDown();
			assertThat(answer(cluster.work(running.node).result("slow", Integer.class))).isEqualTo(running.node);
		}
	}

	@Test
	@Tag("full")
	void othersContinueAtOnceWhatAStoppingNodeHasNoThreadFor() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			answer(cluster.stop(1));
			answer(cluster.stop(2));
			int queued = 50;
			int works = new Threads().atOnce() + queued;
			CompletableFuture
				.allOf(IntStream.range(0, works)
					.mapToObj((number) -> cluster.work(0).start("slow-" + number, Slow::work, "x"))
					.toArray(CompletableFuture<?>[]::new))
				.join();
			Awaitility.await().until(() -> this.keys.size() == works - queued);
			this.beans.get(1).answer.countDown();
			cluster.startAgain(1);
			CompletableFuture<Void> stopped = cluster.stop(0);

			Awaitility.await().until(() -> answer(cluster.work(1).list(State.DONE, works)).size() == queued);
			assertThat(stopped).isNotDone();
			this.beans.get(0).answer.countDown();
			assertThat(stopped).succeedsWithin(Patience.LIMIT);
			assertThat(this.firstCalls).hasSize(works);
		}
	}

	@Test
	@Tag("full")
	void aNodeStopsThoughNoOtherOneHasTheReleaseWithWorks() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			this.beans.forEach((bean) -> bean.answer.countDown());
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			answer(cluster.work(0).result("slow", Integer.class));
			for (int node = 1; node < this.beans.size(); node++) {
				answer(cluster.stop(node));
				cluster.takeBack(node);
			}
			assertThat(cluster.stop(0)).succeedsWithin(Patience.LIMIT);
		}
	}

	/**
	 * Nobody decides about works before a majority of the nodes has the release with
	 * them.
	 */
	@Test
	@Tag("full")
	void aNodeStopsWhileItWaitsForAMajorityToTakePart() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)), WorkCluster.SHORT_LEASE)) {
			for (int node = 0; node < this.beans.size(); node++) {
				answer(cluster.stop(node));
			}
			cluster.takeBack(1);
			cluster.takeBack(2);
			long before = cluster.changesOfLocks();
			cluster.startAgain(0);
			// By then it has a lock, and renews it.
			Awaitility.await().until(() -> cluster.changesOfLocks() > before + 2);
			assertThat(cluster.stop(0)).succeedsWithin(Patience.LIMIT);
		}
	}

	/** So do the applications of a test that kills nodes. */
	@Test
	void aRunnerWhoseNodeHasStoppedTellsNobody() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(this.beans.get(node)))) {
			this.beans.forEach((bean) -> bean.answer.countDown());
			answer(cluster.work(0).start("slow", Slow::work, "x"));
			answer(cluster.work(0).result("slow", Integer.class));
			for (int node = 0; node < this.beans.size(); node++) {
				cluster.kill(node);
				assertThat(cluster.stop(node)).succeedsWithin(Duration.ofSeconds(3));
			}
		}
	}

	/** One node's bean, whose second step waits. */
	class Slow {

		private final int node;

		private final CountDownLatch answer = new CountDownLatch(1);

		private volatile boolean entered;

		private volatile boolean ended;

		Slow(int node) {
			this.node = node;
		}

		@Durable
		int work(String argument, Steps steps) {
			steps.run("first", (key) -> HandOverTests.this.firstCalls.add(key));
			int node = steps.run("second", int.class, (key) -> {
				this.entered = true;
				HandOverTests.this.keys.add(key);
				this.answer.await();
				return this.node;
			});
			steps.run("third", (key) -> this.ended = true);
			return node;
		}

	}

}
