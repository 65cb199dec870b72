package io.omnipaxos.work;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.StateStatus.Condition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** One node lacks what steps need, and works are done all the same. */
class SickNodeTests {

	private static final int NOBODY = -1;

	private final AtomicInteger sick = new AtomicInteger(NOBODY);

	private final AtomicInteger failures = new AtomicInteger();

	private final CountDownLatch closed = new CountDownLatch(1);

	/** For example, it has no route to the bank. */
	@Test
	@Tag("full")
	void aStepThatHasFailedIsTriedOnAnotherNode() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Bank(node)))) {
			answer(cluster.work(0).start("order", Bank::payWhereItIsNotTheFirst, "book"));
			assertThat(answer(cluster.work(0).result("order", Integer.class))).isNotEqualTo(this.sick.get());
			assertThat(this.failures).hasValue(1);
		}
	}

	@Test
	void worksThatComeOneAfterTheOtherRunOnAllNodes() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Bank(node)))) {
			Set<Integer> nodes = ConcurrentHashMap.newKeySet();
			Awaitility.await().until(() -> {
				String id = "order-" + nodes.size() + System.nanoTime();
				answer(cluster.work(0).start(id, Bank::pay, "book"));
				return nodes.add(answer(cluster.work(0).result(id, Integer.class))) && nodes.size() == 3;
			});
		}
	}

	/** Steps could store its wrong answers. */
	@Test
	@Tag("full")
	void aNodeWhoseStateDiffersRunsNoWorksButKnowsTheirResults() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Bank(node)))) {
			answer(cluster.stock(0).submit(Stock.Count.begin()));
			awaitWorkers(cluster, 2);
			int different = IntStream.range(0, 3)
				.filter((node) -> cluster.stock(node).status().condition() == Condition.DIVERGED)
				.findFirst()
				.orElseThrow();
			Set<Integer> nodes = IntStream.range(0, 6).mapToObj((number) -> {
				answer(cluster.work(different).start("order-" + number, Bank::pay, "book"));
				return answer(cluster.work(different).result("order-" + number, Integer.class));
			}).collect(Collectors.toSet());
			assertThat(nodes).containsExactlyInAnyOrder((different + 1) % 3, (different + 2) % 3);

			answer(cluster.stock(different).takeFromOthers());
			awaitWorkers(cluster, 3);
		}
	}

	/** For example, the application has closed its database. */
	@Test
	void aStepThatFailsWhileItsNodeStopsHasAnotherAttempt() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Bank(node)))) {
			answer(cluster.work(0).start("order", Bank::payUntilTheEnd, "book"));
			Awaitility.await().until(() -> this.sick.get() != NOBODY);
			CompletableFuture<Void> stopped = cluster.stop(this.sick.get());
			Awaitility.await().until(cluster::knowsOfAStop);
			this.closed.countDown();
			answer(stopped);
			int other = (this.sick.get() + 1) % 3;
			assertThat(answer(cluster.work(other).result("order", Integer.class))).isNotEqualTo(this.sick.get());
		}
	}

	private static void awaitWorkers(WorkCluster cluster, int count) {
		Awaitility.await().until(() -> cluster.workers() == count);
	}

	/** The bean of one node. */
	class Bank {

		private final int node;

		Bank(int node) {
			this.node = node;
		}

		@Durable
		int pay(String sku, Steps steps) {
			return steps.run("pay", int.class, (key) -> this.node);
		}

		@Durable
		int payUntilTheEnd(String sku, Steps steps) {
			return steps.attempts(1).run("pay", int.class, (key) -> {
				if (SickNodeTests.this.sick.compareAndSet(NOBODY, this.node)) {
					SickNodeTests.this.closed.await();
					throw new IllegalStateException("The database is closed");
				}
				return this.node;
			});
		}

		@Durable
		int payWhereItIsNotTheFirst(String sku, Steps steps) {
			return steps.run("pay", int.class, (key) -> {
				SickNodeTests.this.sick.compareAndSet(NOBODY, this.node);
				if (SickNodeTests.this.sick.get() == this.node) {
					SickNodeTests.this.failures.incrementAndGet();
					throw new IllegalStateException("No route to host");
				}
				return this.node;
			});
		}

	}

}
