package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.DeferredStarts;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.UserCommand.Enqueue;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Starts that wait for a time, for their caller, or for each other. */
class StartsTests {

	private final Queue<String> calls = new ConcurrentLinkedQueue<>();

	@Test
	void aDelayedJobOnlyCountsAgainstItsRateWhenItIsDue() {
		try (WorkCluster cluster = new WorkCluster(new Mails())) {
			DurableWork work = cluster.work(0);
			Instant time = Instant.now().plus(Duration.ofDays(1));
			String due = answer(work.enqueueAt(time, "send", "due"));
			String cancelled = answer(work.enqueueAt(time, "send", "cancelled"));

			assertThat(cluster.<Integer>look((table) -> table.gates().get("send").recent)).isZero();
			assertThat(cluster.status(cancelled).reason()).startsWith("waits until");
			answer(work.cancel(cancelled));
			cluster.await(cancelled, State.CANCELLED);
			assertThat(this.calls).isEmpty();
			cluster.pass(Duration.ofDays(1));
			cluster.await(due, State.DONE);
			assertThat(this.calls).containsExactly("due");
		}
	}

	@Test
	@Tag("full")
	void noStartOvertakesOneOfItsTransactionThatTheLogHasRefused() {
		try (WorkCluster cluster = new WorkCluster(new Mails())) {
			DeferredStarts work = (DeferredStarts) cluster.work(0);
			List<String> starts = List.of(booking("first", 200_000), booking("second", 0));
			cluster.isolate(0);
			List<CompletableFuture<?>> others = new ArrayList<>();
			do {
				others.add(cluster.state(0, WorkTable.TYPE).submit(new UserCommand.Expire("x".repeat(150_000))));
			}
			while (!others.get(others.size() - 1).isDone());

			work.startStored(starts)
				.forEach((start) -> assertThatException().isThrownBy(() -> answer(start))
					.withCauseInstanceOf(OverloadedException.class));
			cluster.heal();
			answer(others.get(others.size() - 2));
			work.startStored(starts).forEach(WorkCluster::answer);

			patiently().untilAsserted(() -> assertThat(this.calls).containsExactly("first", "second"));
		}
	}

	@Test
	@Tag("full")
	void aTransactionMayHaveMoreStartsThanTheLogLetsWait() {
		try (WorkCluster cluster = new WorkCluster(new Mails())) {
			List<String> ids = IntStream.range(0, 40).mapToObj(String::valueOf).toList();
			cluster.isolate(0);
			List<CompletableFuture<Void>> passed = ((DeferredStarts) cluster.work(0))
				.startStored(ids.stream().map((id) -> booking(id, 500_000)).toList());
			cluster.heal();

			passed.forEach(WorkCluster::answer);
			patiently().untilAsserted(() -> assertThat(this.calls).containsExactlyElementsOf(ids));
		}
	}

	@Test
	void aGeneratedIdOnlyNeedsALookupIfItMayHaveBeenEvicted() {
		WorkTable table = new WorkTable();
		table.archive = new Archive();
		Applied at = new Applied(1, Instant.now(), 0);
		Enqueue first = new Enqueue(new Start(JobIds.next(at.time().plusSeconds(999)), "send", "1", null), 0, 0, 1);
		Enqueue second = new Enqueue(new Start(JobIds.next(), "send", "2", null), 0, 0, 1);

		assertThat(first.applyTo(table, at)).isTrue();
		assertThat(first.applyTo(table, at)).isFalse();
		table.archive.evict(table, Map.of(first.start().id(), table.work(first.start().id()).revision()), Map.of(), at);

		assertThatException().isThrownBy(() -> first.applyTo(table, at)).isInstanceOf(NotLoadedException.class);
		assertThat(second.applyTo(table, at)).isTrue();
	}

	@Test
	void theSenderOnlyGetsItsJobWhileItIsIdle() {
		WorkTable table = new WorkTable();
		List.of(1L, 2L, 3L)
			.forEach((node) -> table.workers()
				.put(node, new Worker(Worker.newLock(new NodeId(node), 0), Set.of("send"))));
		List<String> ids = List.of(JobIds.next(), JobIds.next(), JobIds.next());

		ids.forEach((id) -> new Enqueue(new Start(id, "send", "1", null), 0, 0, 2).applyTo(table,
				new Applied(9, Instant.now(), 0)));

		assertThat(ids).extracting((id) -> table.work(id).worker).containsExactly(2L, 3L, 1L);
	}

	private static String booking(String id, int length) {
		return new Start(id, "book", Values.DEFAULT.write(new Booking("ann", id, "x".repeat(length))), null).text();
	}

	record Booking(String customer, String id, String note) {
	}

	class Mails {

		@Durable(name = "send", perSecond = 1)
		void send(String to) {
			StartsTests.this.calls.add(to);
		}

		@Durable(name = "book", perKey = 1, key = "customer")
		void book(Booking booking) {
			StartsTests.this.calls.add(booking.id());
		}

	}

}
