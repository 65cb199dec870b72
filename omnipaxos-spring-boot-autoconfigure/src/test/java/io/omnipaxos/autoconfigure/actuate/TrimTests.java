package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An operator can't trim what the application needs. */
class TrimTests {

	private static final EntryType<String> PLAIN = EntryType.of(String.class).named("words");

	private static final EntryType<String> WITH_SNAPSHOTTER = PLAIN.snapshots(new Joining(), String.class);

	private final StorageFactory storage = new MemoryStorageFactory("data", 0);

	private OmniPaxosNode node = build(PLAIN);

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void aLogWithASnapshotterIsOnlyTrimmedByTheApplication() {
		ReplicatedLog<String> log = startWith(WITH_SNAPSHOTTER);

		assertRefused(log, "Use the operation 'snapshot'");

		await().untilAsserted(() -> assertThat(log.trim(2)).succeedsWithin(Patience.LIMIT));
	}

	@Test
	void aSnapshotIsKeptAfterItsSnapshotterWasRemoved() {
		assertThat(startWith(WITH_SNAPSHOTTER).snapshot(1, true)).succeedsWithin(Patience.LIMIT);

		assertRefused(startWith(PLAIN), "Give the log its snapshotter again");
	}

	@Test
	void entriesAreKeptForAListenerThatEachStartLetsFollowFromZero() {
		ReplicatedLog<String> log = startWith(PLAIN);
		Subscription store = log.follow(0,
				(entry) -> assertThat(entry).isNotEqualTo(new LogEntry.Decided<>(2, "fatal")),
				FollowOptions.DEFAULT.named("store"));
		assertThat(store.reached(2)).succeedsWithin(Patience.LIMIT);

		assertRefused(log, "The listener store reads words from index 0");
		assertThat(log.append("fatal")).succeedsWithin(Patience.LIMIT);
		assertThat(store.ended()).failsWithin(Patience.LIMIT);
		assertRefused(log, "Give the log a snapshotter");

		store.close();
		assertRefused(log, "To trim anyway, let the application call ReplicatedLog.trim");
		await().untilAsserted(() -> assertThat(log.trim(2)).succeedsWithin(Patience.LIMIT));
	}

	@Test
	void aLaterListenerKeepsEntriesUntilItIsClosed() {
		ReplicatedLog<String> log = startWith(PLAIN);
		new NodeHealth(this.node).includeNewListeners();
		Subscription export = log.follow(0, TrimTests::ignore);
		assertRefused(log, "from index 0");
		export.close();
		await().until(() -> trim(log, 1).getStatus() == 200);
	}

	@Test
	void aListenerThatNeedsTheHistoryAlsoKeepsItOnceItIsClosed() {
		this.node.stop(Duration.ZERO);
		this.node = build(PLAIN);
		ReplicatedLog<String> log = this.node.log(PLAIN);
		log.follow(0, TrimTests::ignore, FollowOptions.DEFAULT.inBackground().keepingHistory()).close();
		this.node.start();
		assertThat(log.appendAll(List.of("a", "b"))).succeedsWithin(Patience.LIMIT);
		assertRefused(log, "needs the whole history");
	}

	@Test
	void entriesThatNoListenerNeedsAreTrimmed() {
		ReplicatedLog<String> log = startWith(PLAIN);
		Subscription mails = log.follow(0, TrimTests::ignore, FollowOptions.DEFAULT.inBackground().named("mails"));
		Subscription resuming = log.follow(1, TrimTests::ignore);
		assertThat(mails.reached(2)).succeedsWithin(Patience.LIMIT);
		log.pause("mails");
		assertThat(log.append("c")).succeedsWithin(Patience.LIMIT);
		assertThat(resuming.reached(3)).succeedsWithin(Patience.LIMIT);

		assertThat(trim(log, 3).getBody()).asString().contains("The listener mails has only reached index 2");

		await().until(() -> trim(log, 2).getStatus() == 200);
		assertThat(log.indexes().compacted()).isEqualTo(2);
	}

	@Test
	void theLogOfAStateIsNotEvenTrimmedByTheApplication() {
		this.node = build(ClusterLocks.log());
		ClusterLocks.on(this.node, Duration.ofSeconds(10));
		this.node.start();
		ReplicatedLog<?> log = this.node.log(ClusterLocks.log());

		assertRefused(log, "Use the operation 'snapshot'");
		assertThat(log.trim()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("its replicated state is loaded from it");
	}

	private void assertRefused(ReplicatedLog<?> log, String reason) {
		long compacted = log.indexes().compacted();
		WebEndpointResponse<?> answer = trim(log, 2);
		assertThat(answer.getStatus()).isEqualTo(409);
		assertThat(answer.getBody()).asString().contains(reason);
		assertThat(log.indexes().compacted()).isEqualTo(compacted);
	}

	private WebEndpointResponse<?> trim(ReplicatedLog<?> log, long index) {
		WebEndpointResponse<?> answer = new OmniPaxosEndpoint(this.node, Timings.TICK).operate(SecurityContext.NONE,
				log.name(), "trim", null, index, null);
		assertThat(answer).isNotNull();
		return answer;
	}

	private ReplicatedLog<String> startWith(EntryType<String> type) {
		this.node.stop(Duration.ZERO);
		this.node = build(type);
		this.node.start();
		ReplicatedLog<String> log = this.node.log(type);
		assertThat(log.appendAll(List.of("a", "b"))).succeedsWithin(Patience.LIMIT);
		return log;
	}

	private OmniPaxosNode build(EntryType<?> type) {
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
			.storage(this.storage)
			.tickInterval(Timings.TICK)
			.log(type)
			.build();
	}

	private static void ignore(LogEntry<String> entry) {
	}

	private static final class Joining implements Snapshotter<String, String> {

		@Override
		public String create(List<String> entries) {
			return String.join("", entries);
		}

		@Override
		public String merge(String base, String delta) {
			return base + delta;
		}

	}

}
