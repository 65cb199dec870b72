package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.internal.state.ArchiveCommand;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.UserCommand.Enqueue;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.UserCommand.StartAll;
import io.omnipaxos.work.internal.state.UserCommand.StartAll.Declined;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Starts that share a command, because they come at once or from one call. */
class EnqueueAllTests {

	private static final int CUSTOMERS = 40;

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final ReplicatedLog<?> log = this.node.log(WorkRunner.log());

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final DurableWork work = this.runner.work();

	private final Queue<Integer> calls = new ConcurrentLinkedQueue<>();

	@AfterEach
	@SuppressWarnings("FutureReturnValueIgnored")
	void stop() {
		this.runner.stop();
		this.node.stop(Duration.ZERO);
	}

	@Test
	@Tag("full")
	void jobsRunOnceInTheOrderOfTheirKey() {
		start();
		answer(this.work.pause("book"));
		List<Integer> numbers = IntStream.range(0, 540).boxed().toList();
		long before = this.log.indexes().decided();

		List<String> ids = answer(this.work.enqueueAll(Jobs::book, numbers.stream().map(Booking::of).toList()));

		assertThat(this.log.indexes().decided() - before).isLessThan(100);
		answer(this.work.resume("book"));
		assertThat(ids).extracting((id) -> answer(this.work.result(id, Integer.class))).isEqualTo(numbers);
		assertThat(this.calls.stream().sorted(Comparator.comparingInt((number) -> number % CUSTOMERS)))
			.isEqualTo(numbers.stream().sorted(Comparator.comparingInt((number) -> number % CUSTOMERS)).toList());
		assertThat(answer(this.work.enqueueAll("book", List.of()))).isEmpty();
	}

	@Test
	void aBadArgumentIsNamedAndNoJobStarts() {
		start();
		for (Object bad : Arrays.asList(null, 17, new Booking("ann", 1, "x".repeat(5 << 20)))) {
			List<Object> arguments = new ArrayList<>(Collections.nCopies(700, Booking.of(1)));
			arguments.set(650, bad);

			assertThatIllegalArgumentException().isThrownBy(() -> this.work.enqueueAll("book", arguments))
				.withMessageContaining("index 650");
		}
		assertThat(answer(this.work.list(WorkFilter.ALL, null, 1))).isEmpty();
	}

	@Test
	void aFullHeapTellsWhichJobsHaveStarted() {
		start();
		answer(this.work.pause("book"));
		Room.of(this.log).limit(1 << 20);
		List<Booking> bookings = Collections.nCopies(200, new Booking("ann", 1, "x".repeat(20_000)));

		assertThat(failureOf(this.work.enqueueAll(Jobs::book, bookings))).hasCauseInstanceOf(WorkRefusedException.class)
			.isInstanceOfSatisfying(PartlyEnqueuedException.class,
					(partly) -> assertThat(answer(this.work.list(WorkFilter.ALL, null, 200))).extracting(WorkStatus::id)
						.containsExactlyInAnyOrderElementsOf(partly.started()));

		Room.of(this.log).measured("other", 1 << 20);
		assertThat(failureOf(this.work.enqueueAll(Jobs::book, bookings))).isInstanceOf(WorkRefusedException.class);
	}

	@Test
	void argumentsOfAnySizeAndScriptFitIntoEntries() {
		start();
		List<String> texts = IntStream.range(0, 40)
			.mapToObj((number) -> List.of("\"", "\u0001", "📚", "\uD83D").get(number % 4).repeat(50 * number * number))
			.toList();

		assertThat(answer(this.work.enqueueAll(Jobs::measure, texts)))
			.extracting((id) -> answer(this.work.result(id, Integer.class)))
			.isEqualTo(texts.stream().map(String::hashCode).toList());
	}

	@Test
	void startsThatShareACommandGetTheirOwnAnswers() {
		start();
		answer(this.work.enqueue("taken", Jobs::measure, "x"));
		answer(this.work.pause("book"));
		List<CompletableFuture<Boolean>> answers = new ArrayList<>();

		// No command is applied during a query.
		answer(table().readLocal((table) -> answers.addAll(List.of("a", "b", "taken", "c", "b")
			.stream()
			.map((id) -> this.work.enqueue(id, Jobs::book, Booking.of(1)))
			.toList())));

		assertThat(failureOf(answers.remove(2))).isInstanceOf(WorkRefusedException.class)
			.hasMessageContaining("'taken' already, of measure");
		assertThat(answers).extracting(WorkCluster::answer).containsExactly(true, true, true, false);
	}

	/** A cancellation that is sent directly only finds what was sent before it. */
	@Test
	@SuppressWarnings("FutureReturnValueIgnored")
	void aWorkflowIsSentAtOnceButTakesNoOrderedStartAlong() {
		start();
		Replicated<WorkTable> table = table();

		List<CompletableFuture<?>> cancelled = answer(table.readLocal((works) -> {
			this.work.start("in flight", "rest", "x");
			this.work.start("hurried", "rest", "x");
			this.work.enqueue("ordered", Jobs::book, Booking.of(1));
			this.work.start("behind it", "rest", "x");
			return List.of(table.submit(new UserCommand.Cancel("hurried")),
					table.submit(new UserCommand.Cancel("ordered")));
		}));

		assertThat(failureOf(cancelled.get(0))).isNull();
		assertThat(failureOf(cancelled.get(1))).isInstanceOf(WorkRefusedException.class);
	}

	@Test
	void theStartsOfAStepReachTheLogBeforeItsResult() {
		start();

		String id = answer(this.work.enqueue(Jobs::fanOut, ""));

		assertThatNoException().isThrownBy(() -> answer(this.work.result(id, Void.class)));
	}

	@Test
	@SuppressWarnings("FutureReturnValueIgnored")
	void aRunnerThatStopsSendsTheStartsThatHaveGathered() {
		start();
		assertThatStartsAreSentBy(this.runner::stop);
	}

	/** The first start gets no answer, because a query holds the thread of the state. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void assertThatStartsAreSentBy(Runnable action) {
		Replicated<WorkTable> table = table();
		answer(this.work.pause("measure"));
		CompletableFuture<Boolean> blocked = new CompletableFuture<>();
		CompletableFuture<Boolean> released = new CompletableFuture<>();
		table.readLocal((works) -> blocked.complete(true) && answer(released));
		answer(blocked);
		List.of("first", "second").forEach((id) -> this.work.enqueue(id, Jobs::measure, "x"));

		action.run();
		CompletableFuture<?> later = table.submit(new UserCommand.Cancel("second"));
		released.complete(true);

		assertThatNoException().isThrownBy(() -> answer(later));
	}

	@Test
	void transactionsOfAnEarlierReleaseStoreOneStartAfterTheOther() {
		Map<String, Consumer<CompletableFuture<?>>> rows = new LinkedHashMap<>();
		this.runner.transactions(new WorkTransactions() {

			@Override
			public boolean isActive() {
				return true;
			}

			@Override
			public void defer(String start, Consumer<CompletableFuture<?>> committed) {
				rows.put(start, committed);
			}

			@Override
			public String once(String id, String key, Callable<@Nullable String> step) {
				throw new UnsupportedOperationException();
			}

		});
		start();

		List<String> ids = answer(this.work.enqueueAll(Jobs::book, List.of(Booking.of(1), Booking.of(2))));
		assertThat(answer(this.work.list(WorkFilter.ALL, null, 1))).isEmpty();
		rows.forEach((start, committed) -> committed.accept(this.runner.startCommitted(start)));

		assertThat(ids).extracting((id) -> answer(this.work.result(id, Integer.class))).containsExactly(1, 2);
	}

	@Test
	void eachItemHasItsOwnAnswerKeyAndPositionAndMayBeRepeated() {
		WorkTable table = new WorkTable();
		table.formatLevel = Release.V0_0_8;
		Applied at = new Applied(1, Instant.EPOCH, 0);
		new ArchiveCommand.UseTable().applyTo(table, at);
		new ArchiveCommand.OpenBacklog("send").applyTo(table, at);
		StartAll all = new StartAll(List.of(item("a", "send"), item("a", "other"), item("b", "send")));

		assertThat(all.applyTo(table, at)).extracting(Declined::item).containsExactly(1);
		assertThat(table.work("a").key).isNotEqualTo(table.work("b").key);
		assertThat(table.work("a").position).isLessThan(table.work("b").position);
		assertThat(all.applyTo(table, at)).hasSize(3).contains(Declined.known(0), Declined.known(2));

		new ArchiveCommand.Evict(Map.of("a", table.work("a").revision()), false).applyTo(table, at);
		assertThat(all.applyTo(table, at).get(0).toException()).isInstanceOf(NotLoadedException.class);
	}

	@SuppressWarnings("unchecked")
	private Replicated<WorkTable> table() {
		return (Replicated<WorkTable>) Replicated.allOn(this.node)
			.stream()
			.filter((state) -> state.log().name().equals(this.log.name()))
			.findFirst()
			.orElseThrow();
	}

	private static Enqueue item(String id, String method) {
		return Enqueue.of(new Start(id, method, "1", null));
	}

	private static Throwable failureOf(CompletableFuture<?> future) {
		return answer(future
			.handle((result, failure) -> (failure instanceof CompletionException) ? failure.getCause() : failure));
	}

	private void start() {
		this.runner.add(new Jobs());
		this.node.start();
		this.runner.start();
		patiently().until(() -> answer(table().read(WorkTable::level)) == Release.V0_0_8);
	}

	record Booking(String customer, int number, String note) {

		static Booking of(int number) {
			return new Booking("customer " + number % CUSTOMERS, number, "");
		}

	}

	class Jobs {

		@Durable(name = "book", perKey = 1, key = "customer")
		Integer book(Booking booking) {
			EnqueueAllTests.this.calls.add(booking.number());
			return booking.number();
		}

		@Durable(name = "measure")
		Integer measure(String text) {
			return text.hashCode();
		}

		@Durable(name = "rest")
		void rest(String unused, Steps steps) {
			steps.sleep("a day", Duration.ofDays(1));
		}

		@Durable(name = "fan out", attempts = 1)
		void fanOut(String unused) {
			assertThatStartsAreSentBy(() -> {
			});
		}

	}

}
