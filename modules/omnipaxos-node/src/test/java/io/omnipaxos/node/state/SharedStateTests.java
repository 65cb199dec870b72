package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.test.internal.MemoryDatabase;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

/** What states ask their peers, for instances that only share a database. */
@Tag("full")
@Timeout(Patience.SECONDS)
class SharedStateTests {

	private static final AtomicInteger CALLS = new AtomicInteger();

	private final MemoryDatabase database = new MemoryDatabase();

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach(OmniPaxosNode::close);
	}

	@Test
	void anInstanceThatDiffersSaysSoAndTakesNoSnapshot() {
		List<Replicated<Total>> states = List.of(start(), start(), start());
		// An instance answers no comparison that arrives together with its first entry.
		states.get(0).keepAnswers(100).join();
		states.forEach((state) -> state.read((total) -> total.value).join());
		CALLS.set(0);

		states.get(0).submit(new Guess()).join();

		await().until(() -> states.stream().filter(SharedStateTests::differs).count() == 1);
		Replicated<Total> different = states.stream().filter(SharedStateTests::differs).findFirst().orElseThrow();
		assertThatThrownBy(() -> different.log().snapshot(false).join()).hasMessageContaining("differs");
		assertThatThrownBy(() -> different.takeFromOthers().join()).hasMessageContaining("Restart this instance");
	}

	@Test
	void anEffectIsOnlyForgottenOnceNoRunningInstanceHasIt() {
		Replicated<Total> having = start();
		having.effects().need("pay", Counted.class);
		having.submit(new Count()).join();
		await().until(() -> this.database.connect().instances().get(0).facts().toString().contains("pay"));
		Replicated<Total> other = start();
		other.submit(new Count()).join();

		assertThatThrownBy(() -> other.effects().forget("pay").join()).hasMessageContaining("[2] have the effect pay");
		this.nodes.get(0).close();
		await().until(other.log()::isLeader);
		other.effects().forget("pay").join();
	}

	@Test
	void aNewEffectGetsOnlyTheEventsAfterTheStartOfItsInstance() {
		Replicated<Total> earlier = start();
		earlier.submit(new Count()).join();
		Replicated<Total> later = start();
		earlier.submit(new Count()).join();
		CompletableFuture<Event<Counted>> first = new CompletableFuture<>();

		later.effects().follow("pay", Counted.class, (event) -> {
			first.complete(event);
			return null;
		}, FollowOptions.DEFAULT);
		earlier.submit(new Count()).join();

		assertThat(first.join().value()).isEqualTo(new Counted(2));
	}

	@Test
	void anInstanceWhoseStateHasStoppedLeavesTheScheduledCommandsToTheNextOne() {
		Replicated<Total> oldest = start(ClusterClock.SYSTEM, StateType.of(Total.class, Guess.class));
		Replicated<Total> upgraded = start();

		upgraded.submitLater(null, Instant.now(), new Count()).join();
		upgraded.submit(new Count()).join();
		upgraded.submitLater(null, Instant.now(), new Count()).join();

		await().until(() -> upgraded.read((total) -> total.value).join() == 3);
		await().until(() -> oldest.status().condition() == Condition.WAITING_FOR_UPGRADE);
		await().until(() -> !oldest.log().isLeader());
	}

	@Test
	void theClockOfTheDatabaseCountsIfThatOfAnInstanceIsBehind() {
		Replicated<Total> state = start(InstantSource.offset(InstantSource.system(), Duration.ofHours(-1)));

		assertThat(state.submit(new Count()).join()).isCloseTo(Instant.now(), within(1, ChronoUnit.MINUTES));
	}

	@Test
	void aDelayOfAnInstanceWhoseClockIsBehindDoesNotEndEarlyAfterARestart() {
		StateType<Total> type = StateType.of(Total.class, Count.class, CountLater.class);
		Replicated<Total> behind = start(new Behind(Duration.ofSeconds(40)), type);
		Instant before = Instant.now();
		Instant stamped = behind.submit(new CountLater()).join();
		this.nodes.get(0).close();
		Replicated<Total> restarted = start(ClusterClock.SYSTEM, type);

		await().until(() -> restarted.read((total) -> total.value).join() == 1);
		assertThat(stamped).isAfter(before.minusSeconds(20));
		assertThat(Instant.now()).isAfter(before.plus(CountLater.DELAY));
	}

	private static boolean differs(Replicated<Total> state) {
		return state.status().condition() == Condition.DIVERGED;
	}

	@Test
	void theLogOfLocksIsShortenedAfterAThousandEntries() {
		OmniPaxosNode node = node(ClusterLocks.log());
		ClusterLocks locks = ClusterLocks.on(node);
		node.start();
		ClusterLock kept = locks.lock("kept").join();

		IntStream.range(0, 500).forEach((turn) -> locks.lock("busy").join().release().join());

		SharedStorage storage = this.database.connect();
		Anchor origin = Anchor.origin(storage.logs().get(ClusterLocks.log().name()).id());
		await().until(() -> !origin.isIn(storage.read(List.of(origin)).get(0)));
		OmniPaxosNode later = node(ClusterLocks.log());
		ClusterLocks others = ClusterLocks.on(later);
		later.start();
		assertThat(others.tryLock(kept.name(), Duration.ZERO, Patience.LIMIT).join()).isEmpty();
	}

	private Replicated<Total> start() {
		return start(ClusterClock.SYSTEM);
	}

	private Replicated<Total> start(InstantSource clock) {
		return start(clock, StateType.of(Total.class, Count.class, Guess.class));
	}

	private Replicated<Total> start(InstantSource clock, StateType<Total> commands) {
		StateType<Total> type = commands.publishing(Counted.class).comparedEvery(Duration.ofMillis(50));
		OmniPaxosNode node = node(type.log());
		Replicated<Total> state = type.on(node, clock);
		node.start();
		state.read((total) -> total.value).join();
		return state;
	}

	private OmniPaxosNode node(EntryType<?> log) {
		NodeId id = new NodeId(this.nodes.size() + 2L);
		OmniPaxosNode node = new SharedTransport(this.database::connect, new MemoryStorageFactory(id.toString(), 0),
				"host")
			.configure(OmniPaxosNode.builder(
					new OmniPaxosConfig(SharedStorage.CONFIGURATION, ServerConfig.of(id).withElectionTickTimeout(5))))
			.log(log)
			.build();
		this.nodes.add(node);
		return node;
	}

	public static class Total {

		long value;

	}

	private record Behind(Duration by) implements ClusterClock.MachineClock {

		@Override
		public Instant instant() {
			return Instant.now().minus(this.by);
		}

		@Override
		public long running() {
			return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
		}

	}

	public record CountLater() implements Command<Total, Instant> {

		static final Duration DELAY = Duration.ofSeconds(2);

		@Override
		public Instant applyTo(Total total, Applied at) {
			at.later(DELAY, new Count());
			return at.time();
		}

	}

	public record Counted(long value) {
	}

	public record Count() implements Command<Total, Instant> {

		@Override
		public Instant applyTo(Total total, Applied at) {
			at.publish(new Counted(++total.value));
			return at.time();
		}

	}

	/** Has another result on the first instance that applies it. */
	public record Guess() implements Command<Total, Long> {

		@Override
		public Long applyTo(Total total, Applied at) {
			total.value += (CALLS.getAndIncrement() == 0) ? 1 : 2;
			return total.value;
		}

	}

}
