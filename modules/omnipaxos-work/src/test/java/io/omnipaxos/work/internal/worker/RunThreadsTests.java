package io.omnipaxos.work.internal.worker;

import java.time.InstantSource;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Runs;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Which runs share a node. */
class RunThreadsTests {

	private final Runs runs = new Runs(new Setup(InstantSource.system()), null);

	private final Queue<String> events = new ConcurrentLinkedQueue<>();

	private final Map<Long, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();

	/** The node has lost its lock in an outage, and got the work again. */
	@Test
	void aRunWaitsForThatOfAnEarlierSession() {
		RunThreads earlier = queue();
		earlier.add(new Ticket("order", 1, "method", 0, 0), false);
		patiently().until(() -> this.events.contains("1 begins"));
		earlier.close();
		RunThreads later = queue();
		later.add(new Ticket("order", 2, "method", 0, 0), false);

		assertThatSecondWaitsForFirst(later);
	}

	@Test
	void worksThatMayCrashTheNodeRunOneAfterTheOther() {
		RunThreads queue = queue();
		queue.add(new Ticket("export", 1, "method", 0, 0), true);
		queue.add(new Ticket("poison", 2, "method", 0, 0), true);
		patiently().until(() -> this.events.contains("1 begins"));

		assertThatSecondWaitsForFirst(queue);
	}

	@Test
	void aRunThatHangsCanBeFinishedWithoutItsThread() {
		RunThreads queue = queue();
		Ticket hung = new Ticket("export", 1, "method", 0, 0);
		queue.add(hung, false);
		patiently().until(() -> this.events.contains("1 begins"));
		queue.add(new Ticket("export", 2, "method", 0, 0), false);
		end(2).complete(null);

		queue.finish(hung);

		queue.await();
		assertThat(this.events).containsExactly("1 begins", "2 begins", "2 ends");
		end(1).complete(null);
	}

	@Test
	void aNodeThatStopsDoesNotWaitUntilTheClusterHasTakenRunsBack() {
		this.runs.setup.threads.useVirtual(false);
		RunThreads queue = queue();
		int threads = this.runs.setup.threads.atOnce();
		IntStream.rangeClosed(0, threads).forEach((run) -> queue.add(new Ticket("w" + run, 1, "method", 0, 0), false));
		patiently().until(() -> queue.surplus().size() == 1);
		end(1).complete(null);

		assertThat(CompletableFuture.runAsync(queue::await)).succeedsWithin(Patience.LIMIT);
	}

	private void assertThatSecondWaitsForFirst(RunThreads queue) {
		end(2).complete(null);
		end(3).complete(null);
		queue.add(new Ticket("other", 3, "method", 0, 0), false);
		patiently().until(() -> this.events.contains("3 ends"));
		end(1).complete(null);
		queue.await();
		assertThat(this.events).containsExactly("1 begins", "3 begins", "3 ends", "1 ends", "2 begins", "2 ends");
	}

	private RunThreads queue() {
		return new RunThreads(this.runs, (run) -> {
			this.events.add(run.turn() + " begins");
			end(run.turn()).join();
			this.events.add(run.turn() + " ends");
		}, (run, failure) -> this.events.add(failure.toString()), () -> {
		});
	}

	private CompletableFuture<Void> end(long turn) {
		return this.ends.computeIfAbsent(turn, (any) -> new CompletableFuture<>());
	}

}
