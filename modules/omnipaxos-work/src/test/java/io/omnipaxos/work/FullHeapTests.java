package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Nodes whose states have little room. */
class FullHeapTests {

	private static final int ROOM = 2 << 20;

	/** One percent of the room. */
	private static final String LARGE = "x".repeat(ROOM / 100);

	/** Each takes a tenth of the room. */
	private static final int UPLOADS = 13;

	private final Methods methods = new Methods();

	private final WorkCluster cluster = new WorkCluster(this.methods);

	private final DurableWork work = this.cluster.work(0);

	@BeforeEach
	void limitTheRoom() {
		rooms().forEach((room) -> room.limit(ROOM));
		IntStream.range(0, 3)
			.forEach((node) -> patiently()
				.until(() -> Release.lowest(this.cluster.state(node, WorkTable.TYPE).log()) == Release.CURRENT));
	}

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	@Tag("full")
	void aBurstOfStartsIsRefusedAtTheLimitUntilWorkflowsAreCancelled() {
		List<CompletableFuture<Boolean>> starts = IntStream.range(0, 300)
			.mapToObj((number) -> this.work.start("order-" + number, Methods::approve, LARGE))
			.toList();
		assertThat(starts.stream().filter((start) -> answer(start.exceptionally((refused) -> false))).count())
			.isBetween(45L, 100L);

		takeTheRest();
		assertRefused(this.work.start("new", Methods::approve, ""));
		assertThat(answer(this.work.start("order-0", Methods::approve, LARGE))).isFalse();

		patiently().until(() -> answer(this.work.count()).get(State.RUNNING) == 0);
		answer(this.work.cancelAll(WorkFilter.ALL.inState(State.WAITING)));
		patiently().until(() -> rooms().noneMatch(Room::isNearlyFull));
		assertThat(answer(this.work.start("new", Methods::approve, ""))).isTrue();
	}

	@Test
	void aWorkflowGetsWhatItWaitsForAndFinishesAlthoughAnotherStateHasTakenAllRoom() {
		answer(this.work.start("order", Methods::approve, ""));
		this.cluster.await("order", "approval");
		answer(this.work.send("order", "note", "first", "1"));
		rooms().forEach((room) -> room.measured("other", 2 * ROOM));

		assertRefused(this.work.send("order", "note", "second", "2"));
		assertRefused(this.work.answer("order", "approval", LARGE));
		assertThat(answer(this.work.send("order", "note", "first", "1"))).isTrue();
		assertThat(answer(this.work.answer("order", "approval", "yes"))).isTrue();
		assertThat(answer(this.work.result("order", String.class))).isEqualTo("yes first");
	}

	@Test
	@Tag("full")
	void workflowsThatOutgrowTheRoomWaitAndAllFinishWhenOthersDo() {
		answer(this.work.start("batch", Methods::batch, 150));
		patiently().until(() -> answer(this.work.list(State.WAITING, 200)).stream()
			.anyMatch((status) -> String.valueOf(status.reason()).startsWith("waits for room")));
		patiently().until(() -> answer(this.work.count()).get(State.RUNNING) == 0);
		assertThat(rooms()).allMatch((room) -> room.used() < ROOM * 1.2);

		CompletableFuture<Integer> result = this.work.result("batch", Integer.class);
		patiently().until(() -> {
			this.cluster.pass(Duration.ofSeconds(30));
			return result.isDone();
		});
		assertThat(answer(result)).isEqualTo(150);
	}

	@Test
	@Tag("full")
	void workflowsFinishThatHaveFilledTheRoomAllAtOnce() {
		forEach(UPLOADS, (number) -> this.work.start("upload-" + number, Methods::upload, number));
		forEach(UPLOADS, (number) -> this.work.result("upload-" + number, Integer.class));
	}

	@Test
	void aStepCanStillStartAndSendWhenOtherCallersAreRefused() {
		this.methods.work = this.work;
		answer(this.work.start("order", Methods::followUp, "mail"));
		this.cluster.await("order", "approval");
		rooms().forEach((room) -> room.measured("other", ROOM + 2L * LARGE.length()));
		assertRefused(this.work.start("mail", Methods::approve, ""));

		answer(this.work.answer("order", "approval", "yes"));
		assertThat(answer(this.work.result("order", Boolean.class))).isTrue();
	}

	@Test
	@Tag("full")
	void finishedWorkflowsThatFillTheRoomLoseResultsAndKeepTheirIds() {
		IntStream.range(0, 78).forEach((number) -> {
			answer(this.work.start("echo-" + number, Methods::echo, LARGE));
			answer(this.work.result("echo-" + number, String.class));
		});
		patiently().untilAsserted(() -> assertThatThrownBy(() -> answer(this.work.result("echo-15", String.class)))
			.hasMessageContaining("for lack of heap"));
		assertThat(answer(this.work.result("echo-70", String.class))).isEqualTo(LARGE);
		assertThat(answer(this.work.start("echo-0", Methods::echo, LARGE))).isFalse();
	}

	@Test
	void timersAreRefusedButCanBeReplacedAndCancelled() {
		Replicated<Stock> stock = this.cluster.stock(0);
		Instant later = Instant.now().plus(Duration.ofDays(1));
		answer(stock.submit("known", new Stock.CountLater()));
		forEach(500, (number) -> stock.submitLater("timer-" + number, later, new Stock.Count()));
		rooms().forEach((room) -> room.measured("other", ROOM));

		assertThatThrownBy(() -> answer(stock.submitLater("new", later, new Stock.Count()))).cause()
			.isInstanceOf(OverloadedException.class)
			.hasMessageContaining("no room for more timers");
		assertThatThrownBy(() -> answer(stock.submit(new Stock.CountLater())))
			.hasCauseInstanceOf(OverloadedException.class);
		assertThat(answer(stock.submit("known", new Stock.CountLater()))).isTrue();
		answer(stock.submitLater("timer-0", later, new Stock.Count()));
		forEach(500, (number) -> stock.cancelLater("timer-" + number));
		answer(stock.submitLater("new", later, new Stock.Count()));
	}

	private static void forEach(int count, IntFunction<CompletableFuture<?>> call) {
		IntStream.range(0, count).mapToObj(call).toList().forEach(WorkCluster::answer);
	}

	private void takeTheRest() {
		long rest = ROOM - rooms().findFirst().orElseThrow().used();
		rooms().forEach((room) -> room.measured("other", Math.max(0, rest) + LARGE.length()));
	}

	private Stream<Room> rooms() {
		return IntStream.range(0, 3).mapToObj((node) -> Room.of(this.cluster.stock(node).log()));
	}

	private static void assertRefused(CompletableFuture<?> call) {
		assertThatThrownBy(() -> answer(call)).cause()
			.isInstanceOf(WorkRefusedException.class)
			.hasMessageContainingAll("the heap has no room", "omnipaxos.state.max-size");
	}

	static class Methods {

		private final CountDownLatch begun = new CountDownLatch(UPLOADS);

		private final CountDownLatch rendered = new CountDownLatch(UPLOADS);

		private volatile DurableWork work;

		@Durable
		Boolean followUp(String id, Steps steps) {
			steps.await("approval", String.class);
			return steps.run("follow up", Boolean.class, (key) -> answer(this.work.start(id, Methods::approve, ""))
					&& answer(this.work.send(id, "note", "first", key)));
		}

		@Durable
		Integer upload(Integer number, Steps steps) throws InterruptedException {
			String file = steps.run("render", String.class, (key) -> {
				this.begun.countDown();
				this.begun.await();
				return LARGE.repeat(10);
			});
			this.rendered.countDown();
			this.rendered.await();
			return steps.run("upload", Integer.class, (key) -> file.length());
		}

		@Durable
		String approve(String order, Steps steps) {
			return steps.await("approval", String.class) + " " + steps.next("note", String.class);
		}

		@Durable
		String echo(String text, Steps steps) {
			return text;
		}

		@Durable
		Integer batch(Integer parts, Steps steps) {
			return steps
				.all(IntStream.range(0, parts).boxed().toList(),
						(part) -> steps.call("part " + part, Methods::render, part, Integer.class))
				.size();
		}

		@Durable(atOnce = 1)
		Integer render(Integer part, Steps steps) {
			steps.run("render", String.class, (key) -> LARGE);
			steps.sleep("pause", Duration.ofMinutes(5));
			return part;
		}

	}

}
