package io.omnipaxos.node.health;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Which failed listeners take down a node that has restarted with one entry. */
class StateListenerTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final MemoryStorageFactory storage = new MemoryStorageFactory();

	private final OmniPaxosNode node = build();

	private final ReplicatedLog<String> log = this.node.log(WORDS);

	private final NodeHealth health = new NodeHealth(this.node);

	private final CompletableFuture<Boolean> repaired = new CompletableFuture<>();

	@BeforeEach
	void restart() {
		try (OmniPaxosNode before = build()) {
			before.start();
			before.log(WORDS).append("old").join();
		}
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.repaired.complete(true);
		this.node.close();
	}

	@Test
	void aListenerThatFailsInItsReplayTakesTheNodeDown() {
		awaitFailure(this.log.follow(0, failingAt("old")));
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aListenerThatFailsLaterOnlyTakesTheNodeDownOnceItIsQueried() {
		Subscription export = this.log.follow(0, failingAt("new"));
		this.log.append("new").join();
		awaitFailure(export);
		awaitHealth(null);

		assertThat(export.read(() -> 1)).failsWithin(Patience.LIMIT);
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aListenerOfAnotherThreadOrOfALaterTimeIsOnlyStateIfItSaysSo() {
		awaitFailure(this.log.follow(0, failingAt("old"), FollowOptions.DEFAULT.inBackground()));
		awaitFailure(
				CompletableFuture.supplyAsync(() -> this.log.follow(0, failingAt("old")), DaemonThread::run).join());
		this.health.includeNewListeners();
		awaitFailure(this.log.follow(0, failingAt("old")));
		awaitHealth(null);

		this.log.follow(0, failingAt("old"), FollowOptions.DEFAULT.asState());
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aStoreThatFollowsAgainIsUpOnceItHasCaughtUpAndStaysTheState() {
		Subscription failed = failedStore(FollowOptions.DEFAULT);
		Subscription next = this.log.follow(failed.position(), this::applyOnceRepaired);
		awaitHealth(HealthCode.CATCHING_UP);
		this.repaired.complete(true);
		awaitHealth(null);
		assertThat(this.log.subscriptions()).hasSize(1);

		this.log.append("fatal").join();
		awaitHealth(HealthCode.STATE_FAILED);
		awaitFailure(next);
		this.log.follow(next.position(), this::apply);
		awaitHealth(null);
	}

	@Test
	void aFailureCountsAgainOnceItsSuccessorIsClosed() {
		Subscription failed = failedStore(FollowOptions.DEFAULT);
		Subscription next = this.log.follow(failed.position(), failingAt("fatal"));
		awaitHealth(null);
		next.close();
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aStoreMayFollowAgainJustBeforeItsListenerThrows() {
		Subscription store = this.log.follow(0, this::followAgainAndFail);
		store.read(() -> 1).join();
		this.log.append("new").join();
		assertThat(store.ended()).failsWithin(Patience.LIMIT);
		awaitHealth(null);
	}

	@Test
	void aNamedStoreIsOnlyContinuedUnderItsName() {
		Subscription failed = failedStore(FollowOptions.DEFAULT.named("store"));
		this.log.follow(failed.position(), failingAt("fatal")).reached(2).join();
		awaitHealth(HealthCode.STATE_FAILED);

		this.log.follow(failed.position(), failingAt("fatal"), FollowOptions.DEFAULT.named("store"));
		awaitHealth(null);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 2 })
	void aListenerOfTheSameClassThatBeginsElsewhereLeavesTheFailure(long from) {
		failedStore(FollowOptions.DEFAULT);
		this.log.follow(from, failingAt("fatal"), FollowOptions.DEFAULT.asState()).reached(2).join();
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void twoStoresThatHaveFailedAtOneEntryNeedTwoSuccessors() {
		Subscription other = this.log.follow(0, this::apply, FollowOptions.DEFAULT.asState());
		Subscription failed = failedStore(FollowOptions.DEFAULT);
		assertThat(other.ended()).failsWithin(Patience.LIMIT);
		assertThat(failed.ended()).failsWithin(Patience.LIMIT);
		this.log.follow(failed.position(), failingAt("fatal")).reached(2).join();
		awaitHealth(HealthCode.STATE_FAILED);

		this.log.follow(other.position(), failingAt("fatal"));
		awaitHealth(null);
	}

	@Test
	void anExportThatFollowsAgainAndFailsAgainLeavesTheNodeUp() {
		Subscription export = this.log.follow(0, failingAt("new"));
		this.log.append("new").join();
		assertThat(export.ended()).failsWithin(Patience.LIMIT);
		awaitFailure(this.log.follow(export.position(), failingAt("new")));
		awaitHealth(null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void closingAFailedListenerEndsTheGuessThatItIsTheState(boolean closesFirst) {
		Subscription failed = failedStore(FollowOptions.DEFAULT);
		if (closesFirst) {
			failed.close();
		}
		awaitFailure(this.log.follow(failed.position(), this::apply));
		failed.close();
		awaitHealth(null);
	}

	private Subscription failedStore(FollowOptions options) {
		Subscription store = this.log.follow(0, this::apply, options);
		store.read(() -> 1).join();
		this.health.includeNewListeners();
		awaitHealth(null);
		this.log.append("new").join();
		awaitHealth(HealthCode.STATE_FAILED);
		return store;
	}

	private void apply(LogEntry<String> entry) {
		failingAt("new").onEntry(entry);
	}

	private void followAgainAndFail(LogEntry<String> entry) {
		if (entry instanceof LogEntry.Decided<String> decided && decided.value().equals("new")) {
			this.log.follow(decided.index(), failingAt("fatal"));
		}
		apply(entry);
	}

	private void applyOnceRepaired(LogEntry<String> entry) {
		this.repaired.join();
		failingAt("fatal").onEntry(entry);
	}

	private static LogListener<String> failingAt(String word) {
		return (entry) -> {
			if (entry instanceof LogEntry.Decided<String> decided && decided.value().equals(word)) {
				throw new IllegalStateException("a bug");
			}
		};
	}

	private static void awaitFailure(Subscription subscription) {
		await().until(() -> subscription.failure().isPresent());
	}

	private void awaitHealth(@Nullable HealthCode code) {
		await().untilAsserted(() -> {
			this.health.check();
			HealthReason reason = this.health.reason(this.log);
			assertThat((reason != null) ? reason.code() : null).isEqualTo(code);
		});
	}

	private OmniPaxosNode build() {
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
			.storage(this.storage)
			.tickInterval(Timings.TICK)
			.log(WORDS)
			.build();
	}

}
