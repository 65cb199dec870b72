package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.work.WorkStatus.State;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Works that two releases run in turn, on three nodes with random faults from a seed.
 */
@Tag("long")
class HistoryTests {

	private static final int SECONDS = Effort.times(60);

	private static final long SEED = Long.getLong("omnipaxos.works.seed", System.nanoTime());

	private static final int NODES = 3;

	private final Random random = new Random(SEED);

	private final Ledger ledger = new Ledger();

	@Test
	void eachWorkEndsAndEachResultCountsOnce() {
		System.out.println("-Domnipaxos.works.seed=" + SEED);
		try (WorkCluster cluster = new WorkCluster((node) -> release(node, false), WorkCluster.SHORT_LEASE)) {
			AtomicBoolean over = new AtomicBoolean();
			List<String> started = new ArrayList<>();
			Thread client = new Thread(() -> {
				while (!over.get()) {
					started.add(start(cluster, started.size()));
				}
			});
			client.start();
			long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
			while (System.nanoTime() < end && this.ledger.wrong.isEmpty()) {
				cause(this.random.nextInt(10), cluster, this.random.nextInt(NODES));
				pause(1000);
			}
			IntStream.range(0, NODES).forEach((node) -> cluster.setClock(node, Duration.ZERO));
			over.set(true);
			Awaitility.await().until(() -> !client.isAlive());
			awaitEnd(cluster.work(0));
			assertThat(started).isNotEmpty()
				.allSatisfy((id) -> assertThat(WorkCluster.answer(cluster.work(0).status(id)).orElseThrow().state())
					.isEqualTo(isCancelled(started.indexOf(id)) ? State.CANCELLED : State.DONE));
			assertThat(this.ledger.findings()).isEmpty();
			System.out.printf("%s works, %s calls of steps%n", started.size(), this.ledger.calls);
		}
	}

	/** The last node always has the next release, whose new method works wait for. */
	private List<Object> release(int node, boolean next) {
		boolean isNext = next || node == NODES - 1;
		return List
			.of(new OwnRelease(isNext ? new NextRelease(this.ledger, node) : new FirstRelease(this.ledger, node)));
	}

	/**
	 * Asks another node each time until one has started the work, and answered it. A node
	 * only knows the classes of its release.
	 */
	private String start(WorkCluster cluster, int number) {
		String id = "work-" + number;
		Awaitility.await().pollInterval(Duration.ofMillis(10)).ignoreExceptions().until(() -> {
			DurableWork work = cluster.work(new Random().nextInt(NODES));
			if (number % 10 == 0) {
				work.start(id, "other", new NextRelease.Job(number, null)).get(2, TimeUnit.SECONDS);
				return true;
			}
			Object job = new Random().nextBoolean() ? new FirstRelease.Job(number) : new NextRelease.Job(number, null);
			work.start(id, "job", job).get(2, TimeUnit.SECONDS);
			if (isCancelled(number)) {
				work.cancel(id).get(2, TimeUnit.SECONDS);
				return true;
			}
			return work.send(id, "note", number, "only").get(2, TimeUnit.SECONDS)
					&& work.answer(id, "go", number).get(2, TimeUnit.SECONDS);
		});
		return id;
	}

	private static boolean isCancelled(int number) {
		return number % 10 == 5;
	}

	private void cause(int fault, WorkCluster cluster, int node) {
		this.ledger.disturbed(node);
		switch (fault) {
			case 0, 1 -> {
				cluster.kill(node);
				pause(2000);
				cluster.start(node, release(node, this.random.nextBoolean()));
			}
			case 2, 3, 4 -> {
				cluster.close(node);
				cluster.start(node, release(node, this.random.nextBoolean()));
			}
			case 5, 6 -> {
				cluster.isolate(node);
				pause(3000);
				cluster.heal();
			}
			case 7 -> {
				int next = (node + 1) % NODES;
				this.ledger.disturbed(next);
				cluster.cut(node, next);
				pause(3000);
				cluster.heal();
			}
			default -> cluster.setClock(node, Duration.ofSeconds(this.random.nextInt(-90, 90)));
		}
		IntStream.range(0, NODES).forEach(this.ledger::disturbed);
	}

	private void pause(int most) {
		try {
			TimeUnit.MILLISECONDS.sleep(this.random.nextInt(most));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * A step that many faults have interrupted needs an operator, and so does undoing
	 * steps in another order.
	 */
	private static void awaitEnd(DurableWork work) {
		Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreException(CompletionException.class).until(() -> {
			for (WorkStatus failed : WorkCluster.answer(work.list(State.FAILED, 100))) {
				assertThat(failed.reason()).containsAnyOf("was started again", "so it can't undo them");
				WorkCluster.answer(work.retry(failed.id()));
			}
			return WorkCluster.answer(work.count()).values().stream().allMatch((count) -> count == 0);
		});
	}

	/** The first release. */
	record FirstRelease(Ledger ledger, int node) {

		@Durable(name = "job")
		int run(Job job, Steps steps) {
			int sum = 0;
			for (String name : List.of("a", "b", "c")) {
				sum += this.ledger.step(steps, this.node, job.number, name);
			}
			this.ledger.declined(steps, job.number);
			steps.sleep("nap", Duration.ofMillis(50));
			sum += steps.call("part", "part", job.number, int.class);
			steps.next("note", Integer.class);
			if (steps.next("note", Integer.class, Duration.ZERO).isPresent()) {
				this.ledger.wrong.add("A message of %s has come twice".formatted(job.number));
			}
			steps.await("go", Integer.class);
			return sum + this.ledger.step(steps, this.node, job.number, "removed");
		}

		@Durable(name = "part", atOnce = 20, perSecond = 200, perKey = 1)
		int part(Integer number, Steps steps) {
			return this.ledger.step(steps.timeout(Duration.ofMinutes(10)), this.node, -number, "part");
		}

		record Job(int number) {
		}

	}

	/** Has other types, another order, one step more and one less, and another method. */
	record NextRelease(Ledger ledger, int node) {

		@Durable(name = "job")
		String run(Job job, Steps steps) {
			steps.await("go", Long.class);
			int sum = steps.added("guarded") ? this.ledger.step(steps, this.node, job.number, "guarded") : 0;
			sum += steps.next("note", Integer.class) + steps.call("part", "part", job.number, int.class);
			for (String name : List.of("c", "added", "b", "a")) {
				sum += this.ledger.step(steps, this.node, job.number, name);
			}
			return "%s %s".formatted(sum, job.note);
		}

		@Durable(name = "part", atOnce = 20, perSecond = 200, perKey = 1)
		int part(Integer number, Steps steps) {
			return this.ledger.step(steps.timeout(Duration.ofMinutes(10)), this.node, -number, "part");
		}

		@Durable(name = "other")
		void other(Job job, Steps steps) {
			steps.deadline(Duration.ofDays(1));
			String round = (job.note == null) ? "other" : job.note;
			int winner = steps.within("limit", Duration.ofDays(1),
					() -> steps.first("race", List.of(1, 2, 3), (branch) -> {
						steps.sleep("nap " + branch, Duration.ofMillis(10));
						return branch;
					}));
			steps.publish("winner", this.ledger.got(job.number + " winner of " + round, winner));
			this.ledger.step(steps, this.node, -job.number, round);
			if (job.note == null) {
				steps.restart(new Job(job.number, "again"));
			}
		}

		record Job(int number, @Nullable String note) {
		}

	}

}
