package io.omnipaxos.work;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;

/** Workers that differ in their limits, their load or their health. */
@Tag("full")
class UnequalWorkersTests {

	private static final LimitKeys ONE_PER_KEY = new LimitKeys("mail", "", 1);

	@Test
	void anOldWorkerThatRejoinsLeavesTheLimitsAloneUntilTheNewOneHasGone() {
		try (WorkCluster cluster = new WorkCluster(
				(node) -> (node == 1) ? List.of(new OwnRelease(new Mail())) : List.of())) {
			long old = cluster.look((table) -> table.workersWith("mail").get(0));
			cluster.close(2);
			cluster.start(2, List.of(new OwnRelease(new OrderedMail())));
			awaitTwoWorkers(cluster);

			answer(cluster.state(0, WorkTable.TYPE).submit(new Leave(old)));
			awaitTwoWorkers(cluster);
			patiently().during(Duration.ofSeconds(3))
				.until(() -> cluster.look((table) -> table.keyLimits.has(ONE_PER_KEY)));

			answer(cluster.stop(2));
			patiently().until(() -> cluster.look((table) -> !table.keyLimits.has(ONE_PER_KEY)));
		}
	}

	@Test
	void aRetryReturnsToItsWorkerAfterAWaitThatGrowsWhileTheOtherIsFull() {
		Mail mail = new Mail();
		try (WorkCluster cluster = new WorkCluster((node) -> (node == 0) ? List.of(mail) : List.of())) {
			answer(cluster.work(0).enqueueAll(Mail::send, Collections.nCopies(8, "long")));
			cluster.close(1);
			cluster.start(1, List.of(mail));
			awaitTwoWorkers(cluster);

			String id = answer(cluster.work(0).enqueue(Mail::send, "failing"));
			patiently().until(() -> mail.failures.get() == 2);
			patiently().during(Duration.ofSeconds(2)).until(() -> mail.failures.get() == 2);
			cluster.pass(Duration.ofSeconds(10));
			cluster.await(id, State.FAILED);
		}
		finally {
			mail.released.complete(true);
		}
	}

	private static void awaitTwoWorkers(WorkCluster cluster) {
		patiently().until(() -> cluster.look((table) -> table.workersWith("mail").size()) == 2);
	}

	static class Mail {

		private final CompletableFuture<Boolean> released = new CompletableFuture<>();

		private final AtomicInteger failures = new AtomicInteger();

		@Durable(name = "mail", attempts = 3, pauses = "10ms")
		void send(String kind) {
			if (kind.equals("failing")) {
				throw new IllegalStateException("failure " + this.failures.incrementAndGet());
			}
			this.released.join();
		}

	}

	static class OrderedMail {

		@Durable(name = "mail", perKey = 1)
		void send(String kind) {
		}

	}

}
