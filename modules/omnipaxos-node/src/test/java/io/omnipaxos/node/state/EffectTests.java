package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.node.state.StateEntry.Origin;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Effects of events outside of the state, and their results. */
class EffectTests {

	private static final StateType<Shop> TYPE = StateType.of(Shop.class, Buy.class, Paid.class)
		.publishing(Bought.class);

	private static final FollowOptions OPTIONS = FollowOptions.DEFAULT.retrying(Duration.ofMillis(10),
			Duration.ofMillis(100));

	/** How many nodes end their next purchase with an error. */
	private static final AtomicInteger ERRORS = new AtomicInteger();

	private final StateCluster<Shop> cluster = new StateCluster<>(3, TYPE);

	/** Positions of the events for which a bank was called. */
	private final List<String> calls = new CopyOnWriteArrayList<>();

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	/** For example, if a node was suspended for longer than its lease. */
	@Test
	void whatCameOfAnEventCountsOnceThoughTwoNodesDealWithIt() {
		CountDownLatch both = new CountDownLatch(2);
		EventEffect<Shop, Bought> effect = (event) -> {
			this.calls.add(place(event));
			both.countDown();
			StateCluster.opens(both);
			return new Paid(event.value().item());
		};
		Subscription first = doEffect(1, effect);
		Subscription second = doEffect(2, effect);
		String bought = buy(1, "book");

		awaitPaid("book");
		first.close();
		second.close();
		assertThat(this.calls).containsExactly(bought, bought);
		assertThat(paid()).containsExactly("book");
	}

	@Test
	void eventsWaitForTheirEffectOverSnapshotsAndRestarts() {
		this.cluster.state(1).effects().need("pay", Bought.class);
		List<String> bought = List.of(buy(1, "book"), buy(1, "pen"));
		answer(this.cluster.log(1).snapshot(false));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::restart);
		assertThat(paid()).isEmpty();

		doEffect(2, this::pay).close();
		doEffect(3, this::pay);
		awaitPaid("book", "pen");
		assertThat(this.calls).containsExactlyElementsOf(bought);
	}

	@Test
	void anEffectBeginsWithTheEventsThatArePublishedOnceItIsThere() {
		buy(1, "book");
		answer(this.cluster.state(2).read((shop) -> true));
		answer(this.cluster.log(2).snapshot(true));
		this.cluster.restart(2);
		doEffect(2, this::pay);
		buy(1, "pen");

		awaitPaid("pen");
	}

	/** As with logs in memory, whose nodes have seen nothing when they are upgraded. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anEffectThatComesWithAnEmptyNodeIsNotCalledForWhatWasLongAgo(boolean snapshot) {
		this.cluster.stopTime();
		buy(1, "book");
		this.cluster.pass(Duration.ofHours(1));
		if (snapshot) {
			answer(this.cluster.log(1).snapshot(true));
		}
		this.cluster.stop(2);
		this.cluster.join(2);
		doEffect(2, this::pay);
		answer(this.cluster.state(2).read((shop) -> true));
		buy(1, "pen");

		awaitPaid("pen");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anEffectThatComesWithAnOldStorageIsNotCalledForWhatItsNodeHasMissed(boolean snapshot) {
		this.cluster.stopTime();
		buy(2, "cup");
		answer(this.cluster.log(2).snapshot(true));
		this.cluster.stop(2);
		buy(1, "book");
		this.cluster.pass(Duration.ofDays(7));
		if (snapshot) {
			answer(this.cluster.log(1).snapshot(true));
		}
		this.cluster.network().isolate(new NodeId(2));
		this.cluster.start(2, (state) -> state.effects().need("pay", Bought.class));
		this.cluster.network().healAll();

		// Without a further command, as the node might stop before one.
		LiveState<Shop> other = (LiveState<Shop>) this.cluster.state(1);
		Awaitility.await().until(() -> other.machine().open().effects().contains("pay"));
		buy(1, "pen");
		doEffect(2, this::pay);

		awaitPaid("pen");
	}

	/**
	 * The other service is not called again if only the log has not accepted the result.
	 */
	@Test
	void anEventIsHandedOverAgainWhereTheEffectThrows() {
		AtomicInteger failures = new AtomicInteger(2);
		doEffect(1, (event) -> {
			this.calls.add(place(event));
			if (failures.getAndDecrement() > 0) {
				throw new IllegalStateException("The bank is closed");
			}
			return new Paid(event.value().item());
		});
		String book = buy(1, "book");
		String pen = buy(1, "pen");

		awaitPaid("book", "pen");
		assertThat(this.calls).containsExactly(book, book, book, pen);
	}

	@Test
	void anEffectThatDealsWithSeveralEventsAtOnceIsHeldUpByNone() {
		CountDownLatch open = new CountDownLatch(1);
		CountDownLatch failed = new CountDownLatch(1);
		EventEffect<Shop, Bought> effect = new EventEffect<>() {

			@Override
			public Command<? super Shop, ?> on(Event<Bought> event) {
				if (event.value().item().equals("car")) {
					StateCluster.opens(open);
				}
				if (event.value().item().equals("boat")) {
					failed.countDown();
					throw new IllegalStateException("There are no boats");
				}
				return new Paid(event.value().item());
			}

			@Override
			public int atOnce() {
				return 2;
			}

		};
		this.cluster.state(1).effects().need("pay", Bought.class);
		List.of("car", "book", "pen").forEach((item) -> buy(1, item));
		doEffect(1, effect);

		awaitPaid("book", "pen");
		open.countDown();
		awaitPaid("book", "pen", "car");
		buy(1, "boat");
		StateCluster.opens(failed);
		buy(1, "cup");
		awaitPaid("book", "pen", "car", "cup");
	}

	@Test
	void aCommandThatThrowsClosesItsEventAllTheSame() {
		List<LaterFailure> told = new CopyOnWriteArrayList<>();
		this.cluster.state(1).onLaterFailure(told::add);
		doEffect(1, this::pay);
		String stolen = buy(1, "stolen");
		String book = buy(1, "book");

		awaitPaid("book");
		assertThat(this.calls).containsExactly(stolen, book);
		assertThat(told).singleElement()
			.satisfies((failure) -> assertThat(failure.command()).isEqualTo("paid"))
			.satisfies((failure) -> assertThat(failure.cause()).hasMessage("It was stolen"));
	}

	@Test
	@Tag("full")
	void commandsAreRefusedWhileAnEffectIsTooFarBehindAndNoEventIsDropped() {
		this.cluster.state(1).effects().need("pay", Bought.class);
		answer(this.cluster.state(1).submit(new Buy("book", OpenEvents.MAX)));
		awaitProblem("The effect pay has not processed 100000 events, and commands are refused");

		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> buy(1, "pen"))
			.withCauseInstanceOf(OverloadedException.class)
			.withMessageContaining("The effect pay");
		doEffect(1, this::pay);
		Awaitility.await().ignoreExceptions().until(() -> buy(1, "pen") != null);
	}

	/** Otherwise, its events would stay open permanently. */
	@Test
	@Tag("full")
	void anEffectThatIsGoneIsForgotten() {
		this.cluster.state(1).effects().need("pay", Bought.class);
		answer(this.cluster.state(1).submit(new Buy("book", OpenEvents.MAX)));
		awaitProblem("The effect pay");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).effects().forget("pay")))
			.withMessageContaining("This node has the effect pay");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).effects().forget("play")))
			.withMessageContaining("The state has no effect 'play', but [pay]");

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).effects().forget("pay")))
			.withMessageContaining("Nodes [1] have the effect pay");
		this.cluster.stop(1);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).effects().forget("pay")))
			.withCauseInstanceOf(StateUnavailableException.class)
			.withMessageContaining("Nodes [1] have not answered whether they have the effect pay");

		this.cluster.start(1);
		answer(this.cluster.state(2).effects().forget("pay"));
		assertThat(this.cluster.state(2).status().problem()).isNull();
		buy(2, "pen");
	}

	/** However many events there are before a node has applied the first. */
	@Test
	@Tag("full")
	void anEffectMissesNothingOfANewStateThatBeginsWithManyEvents() {
		this.cluster.state(1).effects().need("pay", Bought.class);
		int count = Events.MAX / 2 + 1;
		List<CompletableFuture<String>> bought = IntStream.range(0, 3)
			.mapToObj((i) -> this.cluster.state(1).submit(new Buy("book", count)))
			.toList();

		assertThat(bought).extracting(StateCluster::answer).startsWith("0-0");
		LiveState<Shop> state = (LiveState<Shop>) this.cluster.state(1);
		long open = answer(state.at(0, (machine) -> machine.open().of("pay", Long.MAX_VALUE).count()));
		assertThat(open).isEqualTo(3 * count);
	}

	/** A lost connection does not count, and each event has all attempts. */
	@Test
	void anAttemptIsACallThatThrew() {
		List<String> thrown = new CopyOnWriteArrayList<>();
		CountDownLatch cut = new CountDownLatch(1);
		Subscription subscription = this.cluster.state(1).effects().follow("pay", Bought.class, (event) -> {
			String item = event.value().item();
			if (item.equals("car")) {
				this.cluster.network().isolate(new NodeId(1));
				cut.countDown();
			}
			else if (thrown.stream().filter(item::equals).count() < 2) {
				thrown.add(item);
				throw new OutOfMemoryError("No memory for " + item);
			}
			return new Paid(item);
		}, OPTIONS.attempts(3));
		buy(2, "book");
		buy(2, "pen");
		awaitPaid("book", "pen");
		buy(2, "car");
		StateCluster.opens(cut);
		Awaitility.await()
			.during(Duration.ofMillis(500))
			.until(() -> subscription.status().condition() != Condition.FAILED);
		this.cluster.network().healAll();

		awaitPaid("book", "pen", "car");
	}

	/** At first, a rebuilt state does not know which events were processed. */
	@Test
	void anEffectIsCalledOnceForEachEventThoughItsNodeRebuildsTheState() {
		doEffect(1, this::pay);
		String book = buy(1, "book");
		awaitPaid("book");
		ERRORS.set(3);
		String pen = buy(1, "pen");

		Awaitility.await().ignoreExceptions().untilAsserted(() -> assertThat(paid()).containsExactly("book", "pen"));
		assertThat(this.calls).containsExactly(book, pen);
	}

	@Test
	void anEffectThatIsPausedStaysSoOnAllNodesUntilItIsResumedOnAny() {
		doEffect(1, this::pay);
		buy(1, "book");
		awaitPaid("book");
		answer(this.cluster.state(3).read((shop) -> true));
		assertThat(this.cluster.log(3).pause("pay")).isTrue();
		assertThat(this.cluster.log(3).pause("play")).isFalse();
		awaitPaused(1);
		buy(1, "pen");
		answer(this.cluster.log(2).snapshot(false));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::restart);
		doEffect(2, this::pay);
		awaitPaused(2);
		buy(1, "car");
		assertThat(paid()).containsExactly("book");

		assertThat(this.cluster.log(1).resume("pay")).isTrue();
		awaitPaid("book", "pen", "car");
	}

	private void awaitPaused(long pid) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.cluster.log(pid).subscriptions())
				.filteredOn((subscription) -> subscription.name().equals("pay"))
				.extracting(SubscriptionStatus::condition)
				.containsExactly(Condition.PAUSED));
	}

	/** Allows comparing nodes with and without effects. */
	@Test
	void aStateWithoutEffectsIsAsItWasBeforeThereWereAny() {
		StateImage<Shop> image = TYPE.image();
		StateMachine<Shop> without = image.begin();
		StateMachine<Shop> with = image.begin();
		Origin origin = new Origin(1, 1, 0);
		without.pass(0);
		with.apply(0, new Need(origin, "pay", 0, Set.of("bought")));

		assertThat(new String(image.write(without))).doesNotContain("effects");
		assertThat(new String(image.write(with))).contains("effects");
		assertThat(image.digest(with)).isNotEqualTo(image.digest(without));
		assertThat(image.digest(image.read(image.write(with)))).isEqualTo(image.digest(with));
		with.apply(1, new Need(origin, "pay", 0, Set.of()));
		assertThat(image.digest(with)).isEqualTo(image.digest(without));
		assertThat(new String(image.write(with))).doesNotContain("effects");
	}

	private Subscription doEffect(long pid, EventEffect<Shop, Bought> effect) {
		return this.cluster.state(pid).effects().follow("pay", Bought.class, effect, OPTIONS);
	}

	private @Nullable Paid pay(Event<Bought> event) {
		this.calls.add(place(event));
		return new Paid(event.value().item());
	}

	private static String place(Event<?> event) {
		return event.index() + "-" + event.number();
	}

	private String buy(long pid, String item) {
		return answer(this.cluster.state(pid).submit(new Buy(item, 1)));
	}

	private List<String> paid() {
		return answer(this.cluster.state(1).read((shop) -> List.copyOf(shop.paid)));
	}

	private void awaitProblem(String problem) {
		Awaitility.await().until(() -> String.valueOf(this.cluster.state(1).status().problem()).contains(problem));
	}

	private void awaitPaid(String... items) {
		Awaitility.await().untilAsserted(() -> assertThat(paid()).containsExactly(items));
	}

	static class Shop {

		private final List<String> paid = new ArrayList<>();

	}

	record Bought(String item) {
	}

	record Buy(String item, int count) implements Command<Shop, String> {

		@Override
		public String applyTo(Shop shop, Applied at) {
			IntStream.range(0, this.count).forEach((i) -> at.publish(new Bought(this.item)));
			if (ERRORS.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0) {
				throw new OutOfMemoryError("as if");
			}
			return at.index() + "-0";
		}

	}

	record Paid(String item) implements Command<Shop, Integer> {

		@Override
		public Integer applyTo(Shop shop, Applied at) {
			if (this.item.equals("stolen")) {
				throw new IllegalStateException("It was stolen");
			}
			shop.paid.add(this.item);
			return shop.paid.size();
		}

	}

}
