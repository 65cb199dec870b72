package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Threads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** More works and branches than may run, or than a node has threads for. */
class LimitTests {

	private final Semaphore service = new Semaphore(0);

	private final CountDownLatch end = new CountDownLatch(1);

	private final Set<Integer> nodes = ConcurrentHashMap.newKeySet();

	@Test
	void soManyWorksRunInTheWholeClusterAndOneThatIsQueuedCanBeCancelled() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Imports(node)))) {
			IntStream.range(0, 6)
				.forEach((file) -> answer(cluster.work(file % 3).start("f" + file, Imports::two, file)));
			patiently().until(() -> this.service.getQueueLength() == 2);
			assertThat(cluster.await("f5", State.WAITING).reason()).contains("the method has a limit");
			assertThat(answer(cluster.work(0).count())).containsEntry(State.RUNNING, 2).containsEntry(State.WAITING, 4);

			answer(cluster.work(0).cancel("f5"));
			cluster.await("f5", State.CANCELLED);
			this.service.release(5);
			IntStream.range(0, 5).forEach((file) -> cluster.await("f" + file, "go"));
		}
	}

	@Test
	void theStepsOfBranchesBeginAtTheirRate() {
		try (WorkCluster cluster = new WorkCluster(new Imports(0))) {
			answer(cluster.work(0).start("paced", Imports::paced, 10));
			assertThat(answer(cluster.work(0).result("paced", Duration.class)))
				.isGreaterThanOrEqualTo(Duration.ofMillis(500));
		}
	}

	@Test
	@Tag("full")
	void idleNodesTakeWhatWaitsForAThread() {
		try (WorkCluster cluster = new WorkCluster((node) -> List.of(new Imports(node)))) {
			answer(cluster.stop(1));
			answer(cluster.stop(2));
			answer(CompletableFuture.allOf(IntStream.range(0, new Threads().atOnce() + 10)
				.mapToObj((file) -> cluster.work(0).start("f" + file, Imports::any, file))
				.toArray(CompletableFuture<?>[]::new)));
			cluster.startAgain(1);
			patiently().until(() -> this.nodes.contains(1));
			this.end.countDown();
		}
	}

	class Imports {

		private final int node;

		Imports(int node) {
			this.node = node;
		}

		@Durable(atOnce = 2)
		void two(Integer file, Steps steps) {
			steps.run("load", (key) -> LimitTests.this.service.acquire());
			steps.await("go", Boolean.class);
		}

		@Durable
		Duration paced(Integer files, Steps steps) {
			long begun = System.nanoTime();
			steps.perSecond(20)
				.all(IntStream.range(0, files).boxed().toList(),
						(file) -> steps.run("load " + file, int.class, (key) -> 1));
			return Duration.ofNanos(System.nanoTime() - begun);
		}

		@Durable
		void any(Integer file, Steps steps) {
			steps.run("load", (key) -> {
				LimitTests.this.nodes.add(this.node);
				LimitTests.this.end.await();
			});
		}

	}

}
