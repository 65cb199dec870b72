package io.omnipaxos.node.health;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.test.internal.WebRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The health of a log without a state. Its first check follows its first entries. */
class PlainLogHealthTests {

	private static final int ENTRIES = 10_000;

	private final AtomicBoolean slow = new AtomicBoolean(true);

	private final AtomicBoolean unreadable = new AtomicBoolean();

	private final AtomicBoolean snapshotsFail = new AtomicBoolean();

	private final AtomicLong skippedNanos = new AtomicLong();

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	private final EntryType<String> words = EntryType.of(String.class)
		.named("words")
		.codec(new Codec())
		.snapshots(new Count(), Integer.class);

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.snapshotEvery(3 * ENTRIES)
		.log(this.words)
		.build();

	private final ReplicatedLog<String> log = this.node.log(this.words);

	private final NodeHealth health = new NodeHealth(this.node, () -> System.nanoTime() + this.skippedNanos.get());

	/** It takes 100 seconds for the first entries, unless it is hurried. */
	private final LogListener<String> slowListener = (entry) -> {
		if (this.slow.get()) {
			LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		}
	};

	@BeforeEach
	void start() {
		this.node.start();
		append(1);
	}

	@AfterEach
	void stop() {
		this.released.complete(true);
		this.node.stop(Duration.ZERO);
	}

	@Test
	void aNodeIsUpOnceItsListenerHasReplayedTheLogAndStaysUpIfItFallsBehind() {
		Subscription store = this.log.follow(0, this.slowListener, FollowOptions.DEFAULT.named("store"));
		awaitReason(HealthCode.CATCHING_UP, "The listener store has replayed");

		this.slow.set(false);
		awaitUp();
		assertThat(store.position()).isEqualTo(ENTRIES);

		this.slow.set(true);
		append(1);
		this.log.follow(0, this.slowListener);
		assertThat(reason()).isNull();
	}

	@Test
	void theWaitForASlowListenerIsLimited() {
		Subscription store = this.log.follow(0, this.slowListener);
		awaitReason(HealthCode.CATCHING_UP, "of 10000 entries");

		this.skippedNanos.set(ReplayCheck.LONGEST_WAIT_FOR_LISTENERS.toNanos());

		awaitUp();
		assertThat(store.position()).isLessThan(ENTRIES);
	}

	@Test
	void listenersThatAreInTheBackgroundPausedFailedOrRetriedAreNotAwaited() {
		LogListener<String> throwing = (entry) -> {
			throw new IllegalStateException("away");
		};
		this.log.follow(0, this.slowListener, FollowOptions.DEFAULT.inBackground().named("mails"));
		this.log.follow(0, this.slowListener, FollowOptions.DEFAULT.named("paused"));
		this.log.pause("paused");
		this.log.follow(0, throwing);
		this.log.follow(0, throwing, FollowOptions.DEFAULT.named("retried").retrying());

		awaitUp();

		assertThat(this.log.subscriptions()).hasSize(4).allMatch((status) -> status.behind() > 0);
	}

	@Test
	void aNodeIsDownWhileItsStateHasFailedHoweverManyClientsFailAfterIt() {
		Subscription store = this.log.follow(0, PlainLogHealthTests::fail,
				FollowOptions.DEFAULT.named("store").asState());
		assertThat(store.ended()).failsWithin(Patience.LIMIT);
		this.health.includeNewListeners();
		for (int client = 0; client < 101; client++) {
			assertThat(this.log.follow(ENTRIES - 1, PlainLogHealthTests::fail).ended()).failsWithin(Patience.LIMIT);
		}
		awaitReason(HealthCode.STATE_FAILED, "The listener store is the state of this node");

		store.close();
		awaitUp();
	}

	@Test
	@Tag("full")
	void aNodeIsDownWhileAQueryOfItsStateHangs() {
		this.slow.set(false);
		Subscription store = this.log.follow(0, this.slowListener);
		awaitUp();
		CompletableFuture<Boolean> query = store.read(this.released::join);
		awaitReason(HealthCode.STATE_FAILED, "has not returned");

		this.released.complete(true);
		assertThat(query).succeedsWithin(Patience.LIMIT);
		awaitUp();
	}

	@Test
	void aFailedExportIsReportedWhetherARequestOrATaskHasStartedIt() throws IOException {
		this.health.includeNewListeners();
		Subscription ofRequest = WebRequest.run((response) -> this.log.follow(0, PlainLogHealthTests::fail));
		Subscription ofTask = followInTask(PlainLogHealthTests::fail);
		assertThat(ofRequest.ended()).failsWithin(Patience.LIMIT);
		assertThat(ofTask.ended()).failsWithin(Patience.LIMIT);

		assertThat(PlainLogs.subscriptionsForHealth(this.log)).hasSize(2);
	}

	@Test
	void aListenerWhoseClientHasLeftIsOnlyReportedIfItGetsQueries() throws IOException {
		this.health.includeNewListeners();
		OutputStream closed = WebRequest.run(Function.identity());
		Subscription stream = followInTask((entry) -> {
			try {
				closed.write('x');
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
		assertThat(stream.ended()).failsWithin(Patience.LIMIT);
		assertThat(PlainLogs.subscriptionsForHealth(this.log)).isEmpty();

		assertThat(stream.read(() -> 1)).failsWithin(Patience.LIMIT);
		assertThat(PlainLogs.subscriptionsForHealth(this.log)).hasSize(1);
	}

	private Subscription followInTask(LogListener<String> listener) {
		return CompletableFuture.supplyAsync(() -> this.log.follow(0, listener), DaemonThread::run).join();
	}

	@Test
	@Tag("full")
	void aNodeIsDownWhileQueriesWaitForTheRetriesOfItsState() {
		CompletableFuture<Integer> query = this.log
			.follow(0, PlainLogHealthTests::fail, FollowOptions.DEFAULT.retrying().asState())
			.read(() -> 1);
		awaitReason(HealthCode.STATE_FAILED, "a bug");
		assertThat(query).isNotDone();
	}

	@Test
	@Tag("full")
	void aNodeStaysUpWhileAnExportThatWasQueriedWaitsForItsRetries() {
		Subscription export = this.log.follow(0, PlainLogHealthTests::fail, FollowOptions.DEFAULT.retrying());
		assertThat(export.read(0, () -> 1)).succeedsWithin(Patience.LIMIT);
		awaitUp();
		await().during(this.node.tolerance().multipliedBy(4)).until(() -> reason() == null);
	}

	private static void fail(LogEntry<String> entry) {
		throw new IllegalStateException("a bug at " + entry);
	}

	@Test
	void aListenerThatWaitsForTheNodeToBeUpIsNamedAndNotAwaited() {
		Subscription waiting = this.log.follow(0, (entry) -> {
			this.released.join();
			this.slowListener.onEntry(entry);
		});

		awaitUp();
		assertThat(waiting.status().condition()).isEqualTo(Condition.FOLLOWING);
		assertThat(waiting.status().reason()).contains("has not returned at index 0");

		this.released.complete(true);
		await().until(() -> waiting.status().reason() == null);
		assertThat(reason()).isNull();
	}

	@Test
	void aListenerMayTakeLongerForASnapshot() {
		assertThat(this.log.snapshot(true)).succeedsWithin(Patience.LIMIT);
		Subscription loading = this.log.follow(0, (entry) -> this.released.join());
		await().until(() -> loading.status().reason() != null);

		awaitReason(HealthCode.CATCHING_UP, "has replayed 0 of");
		this.released.complete(true);
		awaitUp();
	}

	@Test
	void anUnreadableEntryNeedsAnUpgradeUnlessItsListenerIsInTheBackground() {
		awaitUp();
		this.unreadable.set(true);
		this.slow.set(false);
		Subscription mails = this.log.follow(0, this.slowListener, FollowOptions.DEFAULT.inBackground());
		Subscription store = this.log.follow(0, this.slowListener);

		awaitReason(HealthCode.UPGRADE_NEEDED, "entry 0 of log words can't be read");

		store.close();
		assertThat(mails.status().condition()).isEqualTo(Condition.WAITING);
		assertThat(reason()).isNull();
	}

	@Test
	void snapshotsThatFailAreReportedUntilOneSucceeds() {
		this.snapshotsFail.set(true);
		append(6);
		awaitReason(HealthCode.SNAPSHOT_FAILED, "can't count");
		assertThat(this.health.isUp()).isTrue();

		this.snapshotsFail.set(false);
		assertThat(this.log.snapshot(true)).succeedsWithin(Patience.LIMIT);
		awaitUp();
	}

	private void append(int batches) {
		for (int i = 0; i < batches; i++) {
			assertThat(this.log.appendAll(Collections.nCopies(ENTRIES, "a"))).succeedsWithin(Patience.LIMIT);
		}
	}

	private void awaitUp() {
		await().until(() -> reason() == null);
	}

	private void awaitReason(HealthCode code, String text) {
		await().untilAsserted(() -> assertThat(reason()).isNotNull()
			.returns(code, HealthReason::code)
			.extracting(HealthReason::text)
			.asString()
			.contains(text));
	}

	private @Nullable HealthReason reason() {
		this.health.check();
		return this.health.reason(this.log);
	}

	private final class Codec implements EntryCodec<String> {

		@Override
		public byte[] encode(String entry) {
			return entry.getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public String decode(byte[] bytes) {
			if (PlainLogHealthTests.this.unreadable.get()) {
				throw new IllegalArgumentException("unknown word");
			}
			return new String(bytes, StandardCharsets.UTF_8);
		}

	}

	private final class Count implements Snapshotter<String, Integer> {

		@Override
		public Integer create(List<String> entries) {
			if (PlainLogHealthTests.this.snapshotsFail.get()) {
				throw new IllegalStateException("can't count");
			}
			return entries.size();
		}

		@Override
		public Integer merge(Integer base, Integer delta) {
			return base + delta;
		}

	}

}
