package io.omnipaxos.node;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A listener misses no entry that it, or its node, can't process yet. */
class WaitingSubscriptionTests {

	private static final int KEPT = 5;

	private static final EntryType<Old> OLD = EntryType.of(Old.class).named("orders");

	private static final EntryType<New> NEW = EntryType.of(New.class).named("orders");

	private static final FollowOptions RETRYING = FollowOptions.DEFAULT.named("billing")
		.retrying(Duration.ofMillis(1), Duration.ofMillis(10));

	private final MemoryStorageFactory storage = new MemoryStorageFactory("data", 0);

	private final List<Object> seen = new CopyOnWriteArrayList<>();

	private OmniPaxosNode node = start(OLD);

	@AfterEach
	void stop() {
		this.node.close();
	}

	private OmniPaxosNode start(EntryType<?> type) {
		OmniPaxosNode started = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
			.storage(this.storage)
			.log(type)
			.keepForListeners(KEPT)
			.build();
		started.start();
		return started;
	}

	private void restart(EntryType<?> type) {
		this.node.close();
		this.node = start(type);
	}

	private <T> void take(LogEntry<T> entry) {
		this.seen.add(((LogEntry.Decided<T>) entry).value());
	}

	@Test
	void waitsForTheUpgradeAtAnEntryThatItsNodeDoesNotKnow() {
		restart(NEW);
		assertThat(this.node.log(NEW)
			.appendAll(List.of(new New(NewStatus.OPEN), new New(NewStatus.RETURNED), new New(NewStatus.OPEN))))
			.succeedsWithin(Patience.LIMIT);
		restart(OLD);
		Subscription subscription = this.node.log(OLD).follow(0, this::take);
		assertThat(subscription.reached(1)).succeedsWithin(Patience.LIMIT);

		assertRefused(subscription);
		assertThat(subscription.failure()).isEmpty();
		assertThat(this.node.log(OLD).subscriptions()).singleElement().satisfies((status) -> {
			assertThat(status.name()).contains("WaitingSubscriptionTests");
			assertThat(status.condition()).isEqualTo(Condition.WAITING);
			assertThat(status.reason()).contains("entry 1 of log orders", "'status'", "Old");
			assertThat(status.position()).isEqualTo(1);
			assertThat(status.behind()).isEqualTo(2);
			assertThat(status.since()).isNotNull();
		});
		assertThat(this.seen).containsExactly(new Old(Status.OPEN));
		assertThat(this.node.log(OLD).append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		assertThat(subscription.read(1, () -> "what is there")).succeedsWithin(Patience.LIMIT);

		restart(NEW);
		assertThat(this.node.log(NEW).follow(subscription.position(), this::take).reached(4))
			.succeedsWithin(Patience.LIMIT);
		assertThat(this.seen).containsExactly(new Old(Status.OPEN), new New(NewStatus.RETURNED),
				new New(NewStatus.OPEN), new New(NewStatus.OPEN));
	}

	/** As a projection does that can't compare its position with the log yet. */
	@Test
	void aListenerThatFailsWithoutALeaderIsCalledAgainOnceThereIsOne() {
		try (TestCluster cluster = TestCluster.of(3)) {
			LongStream.of(1, 2, 3).mapToObj(NodeId::new).forEach(cluster::start);
			ReplicatedLog<String> log = cluster.node(new NodeId(1)).log(TestCluster.TEXTS);
			long index = TestCluster.resultOf(log.append("first")).index();
			TestCluster.resultOf(log.awaitDecided(index + 1));
			cluster.network().isolate(new NodeId(1));
			await().until(() -> Timings.showsIsolation(log.status()));
			AtomicInteger calls = new AtomicInteger();
			Subscription subscription = log.follow(index, (entry) -> {
				if (calls.incrementAndGet() == 1) {
					throw new IllegalStateException("no leader");
				}
			}, FollowOptions.DEFAULT.retrying(Duration.ofHours(1), Duration.ofHours(1)));
			await().until(() -> subscription.status().condition() == Condition.WAITING);

			cluster.network().healAll();

			assertThat(subscription.reached(index + 1)).succeedsWithin(Patience.LIMIT);
		}
	}

	/** A client should use another node. */
	private static void assertRefused(Subscription subscription) {
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> subscription.read(() -> "never").get())
			.havingCause()
			.isInstanceOf(EntryUnreadableException.class)
			.withMessageContaining("entry 1 of log orders");
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> subscription.reached(2).get())
			.withCauseInstanceOf(EntryUnreadableException.class);
	}

	@Test
	void isHandedAnEntryAgainUntilItsListenerTakesIt() {
		AtomicInteger attempts = new AtomicInteger();
		AtomicBoolean away = new AtomicBoolean(true);
		Subscription subscription = this.node.log(OLD).follow(0, (entry) -> {
			attempts.incrementAndGet();
			if (away.get()) {
				throw new IllegalStateException("the database is away");
			}
			take(entry);
		}, RETRYING);
		assertThat(this.node.log(OLD).appendAll(List.of(new Old(Status.OPEN), new Old(Status.SHIPPED))))
			.succeedsWithin(Patience.LIMIT);

		await().until(() -> attempts.get() > 3);
		assertThat(subscription.status()).satisfies((status) -> {
			assertThat(status.name()).isEqualTo("billing");
			assertThat(status.condition()).isEqualTo(Condition.WAITING);
			assertThat(status.reason()).contains("index 0", "the database is away");
		});
		assertThat(subscription.read(0, () -> "what is there")).succeedsWithin(Patience.LIMIT);

		away.set(false);
		assertThat(subscription.reached(2)).succeedsWithin(Patience.LIMIT);
		assertThat(this.seen).containsExactly(new Old(Status.OPEN), new Old(Status.SHIPPED));
		assertThat(subscription.status().condition()).isEqualTo(Condition.FOLLOWING);
	}

	@Test
	void isHandedNothingAfterItsLastAttemptUntilItIsResumed() {
		AtomicInteger attempts = new AtomicInteger();
		Subscription subscription = this.node.log(OLD).follow(0, (entry) -> {
			if (attempts.incrementAndGet() <= 3) {
				throw new IllegalStateException("the database is away");
			}
			take(entry);
		}, RETRYING.attempts(3));
		assertThat(this.node.log(OLD).append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		await().until(() -> subscription.status().condition() == Condition.FAILED);

		assertThat(attempts).hasValue(3);
		assertThat(subscription.status().reason()).contains("the database is away");
		// Its thread refuses callers a moment later, even if it is resumed in between.
		assertThat(subscription.reached(1)).failsWithin(Patience.LIMIT)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(SubscriptionEndedException.class);
		assertThat(this.node.log(OLD).resume("another")).isFalse();
		assertThat(this.node.log(OLD).resume("billing")).isTrue();
		assertThat(subscription.reached(1)).succeedsWithin(Patience.LIMIT);
		assertThat(subscription.status().condition()).isEqualTo(Condition.FOLLOWING);
	}

	@Test
	void anOperatorCanPauseIt() {
		Subscription subscription = this.node.log(OLD).follow(0, this::take, RETRYING);
		assertThat(this.node.log(OLD).append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		assertThat(subscription.reached(1)).succeedsWithin(Patience.LIMIT);
		assertThat(this.node.log(OLD).pause("billing")).isTrue();
		assertThat(subscription.status().condition()).isEqualTo(Condition.PAUSED);
		assertThat(this.node.log(OLD).append(new Old(Status.SHIPPED))).succeedsWithin(Patience.LIMIT);

		await().untilAsserted(() -> assertThat(subscription.reached(2)).isCompletedExceptionally());
		assertThat(subscription.status().late()).isPositive();
		assertThat(this.seen).hasSize(1);

		assertThat(this.node.log(OLD).resume("billing")).isTrue();
		await().until(() -> this.seen.size() == 2);
		await().until(() -> subscription.status().late().isZero());
		assertThat(subscription.status().condition()).isEqualTo(Condition.FOLLOWING);
	}

	/** A snapshot contains the result, but not the history. */
	@Test
	void isHandedEveryEntryThatIsKeptForIt() {
		ReplicatedLog<Old> log = this.node.log(OLD);
		CountDownLatch go = new CountDownLatch(1);
		Subscription subscription = log.follow(0, (entry) -> {
			awaitUninterruptibly(go);
			take(entry);
		}, FollowOptions.DEFAULT.keepingEntries());
		// With one more, it is exactly as far behind as the node allows.
		List<Old> entries = Collections.nCopies(KEPT - 1, new Old(Status.OPEN));
		assertThat(log.appendAll(entries)).succeedsWithin(Patience.LIMIT);
		CompletableFuture<Void> trim = await().until(() -> trimmed(log, entries.size()), (asked) -> !asked.isDone());
		assertThat(log.append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		assertThat(trim).isNotDone();
		assertThat(log.indexes().compacted()).isZero();

		go.countDown();
		assertThat(subscription.reached(KEPT)).succeedsWithin(Patience.LIMIT);
		assertThat(this.seen).startsWith(entries.toArray());
		assertThat(trim).succeedsWithin(Patience.LIMIT);
		assertThat(log.indexes().compacted()).isEqualTo(entries.size());
	}

	@Test
	void isHandedWhatIsLeftWhenItIsFurtherBehindThanTheNodeKeeps() {
		ReplicatedLog<Old> log = this.node.log(OLD);
		CountDownLatch go = new CountDownLatch(1);
		List<LogEntry<Old>> handed = new CopyOnWriteArrayList<>();
		Subscription subscription = log.follow(0, (entry) -> {
			awaitUninterruptibly(go);
			handed.add(entry);
		}, FollowOptions.DEFAULT.keepingEntries());
		byte[] filler = new byte[700_000];
		for (int i = 0; i < KEPT + 2; i++) {
			assertThat(log.append(new Old(Status.OPEN, filler))).succeedsWithin(Patience.LIMIT);
		}
		await().untilAsserted(() -> assertThat(log.trim(KEPT + 2)).succeedsWithin(Patience.LIMIT));
		go.countDown();
		assertThat(subscription.reached(KEPT + 2)).succeedsWithin(Patience.LIMIT);
		assertThat(handed).contains(new LogEntry.Trimmed<>(KEPT + 2));
	}

	/** Only entries whose decision is durable may be removed, which is slightly later. */
	private static CompletableFuture<Void> trimmed(ReplicatedLog<?> log, long index) {
		CompletableFuture<Void> asked = log.trim(index);
		assertThat(log.readBarrier()).succeedsWithin(Patience.LIMIT);
		return asked;
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void canBeClosedWhileItWaits() {
		Subscription subscription = this.node.log(OLD).follow(0, (entry) -> {
			throw new IllegalStateException("never");
		}, RETRYING.retrying(Duration.ofHours(1), Duration.ofHours(1)));
		assertThat(this.node.log(OLD).append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		await().until(() -> subscription.status().condition() == Condition.WAITING);
		subscription.close();
		assertThat(this.node.log(OLD).subscriptions()).isEmpty();
	}

	@Test
	void isShownAfterItsListenerHasFailedUntilItIsClosed() {
		Subscription subscription = this.node.log(OLD).follow(0, (entry) -> {
			throw new IllegalStateException("full");
		});
		assertThat(this.node.log(OLD).append(new Old(Status.OPEN))).succeedsWithin(Patience.LIMIT);
		await().until(() -> subscription.failure().isPresent());
		await()
			.untilAsserted(() -> assertThat(this.node.log(OLD).subscriptions()).singleElement().satisfies((status) -> {
				assertThat(status.condition()).isEqualTo(Condition.FAILED);
				assertThat(status.reason()).contains("index 0", "full");
			}));
		subscription.close();
		assertThat(this.node.log(OLD).subscriptions()).isEmpty();
	}

	enum Status {

		OPEN, SHIPPED

	}

	record Old(Status status, byte[] filler) {

		Old(Status status) {
			this(status, null);
		}

	}

	enum NewStatus {

		OPEN, SHIPPED, RETURNED

	}

	record New(NewStatus status, byte[] filler) {

		New(NewStatus status) {
			this(status, null);
		}

	}

}
