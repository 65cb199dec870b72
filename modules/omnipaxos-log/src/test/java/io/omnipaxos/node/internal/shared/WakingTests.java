package io.omnipaxos.node.internal.shared;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.internal.shared.LogFeed.News;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Announcements;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.test.internal.MemoryDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** When an instance reads the writes of others, and when it announces its own. */
class WakingTests {

	private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

	private final AtomicInteger sent = new AtomicInteger();

	private final Announcer announcer = new Announcer(new Announcements() {
		@Override
		public void announce() {
			WakingTests.this.sent.incrementAndGet();
		}
	}, 0);

	@Test
	void anAnnouncementHasTheLogsReadInTheNextRound() {
		SharedStorage storage = new MemoryDatabase().connect();
		LocalLog local = new LocalLog(new MemoryStorageFactory("node-2", 0).open("orders"));
		LogLoop loop = new LogLoop(storage, new Roster(new NodeId(2), "host", Map.of()), Map.of("orders", local),
				(log, message) -> {
				}, (log, installed) -> {
				}, (failure) -> {
				});
		loop.round();
		Entry entry = new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.EMPTY);
		storage.append(List.of(new Append(Anchor.origin(storage.logs().get("orders").id()), 7, List.of(entry))));

		loop.announced();
		loop.round();

		assertThat(loop.length("orders")).isOne();
	}

	@Test
	void aBurstIsAnnouncedAtOnceAndTheLastAppendOfAFloodLater() {
		long later = 60_000 * MILLI;
		for (int i = 0; i < 1000; i++) {
			this.announcer.found(new News(true, 0), later);
			this.announcer.flush(later, 3);
		}

		assertThat(this.sent).hasValue(100);
		assertThat(this.announcer.flush(later + MILLI, 3)).isEqualTo(49 * MILLI);
		assertThat(this.announcer.flush(later + 50 * MILLI, 3)).isEqualTo(Long.MAX_VALUE);
		assertThat(this.announcer.isBusy(later + 50 * MILLI)).isFalse();
		this.announcer.flush(2 * later, 3);
		assertThat(this.sent).hasValue(101);
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "15, false" })
	void aWriterWithSlowAppendsIsBusyUnlessItPauses(int pauseMillis, boolean busy) {
		long now = 0;
		for (int i = 0; i < 200; i++) {
			long began = now + pauseMillis * MILLI;
			now = began + 20 * MILLI;
			this.announcer.found(new News(true, 0), now);
			this.announcer.appended(began, now);
		}
		assertThat(this.announcer.isBusy(now)).isEqualTo(busy);
	}

	@Test
	void aFloodOfOthersDelaysAnAnnouncementUnlessACallerWaitsForAnAnswer() {
		this.announcer.found(new News(true, 200), MILLI);
		this.announcer.flush(MILLI, 3);
		assertThat(this.sent).hasValue(0);

		this.announcer.hurry(MILLI);
		this.announcer.flush(MILLI, 3);

		assertThat(this.sent).hasValue(1);
	}

	@Test
	void aWaitingCallerDelaysNoBatchOfABusyCluster() {
		this.announcer.found(new News(true, 200), MILLI);
		this.announcer.hurry(MILLI);

		this.announcer.flush(MILLI, 3, true);
		assertThat(this.sent).hasValue(0);

		this.announcer.flush(50 * MILLI, 3, true);
		assertThat(this.sent).hasValue(1);
	}

	@ParameterizedTest
	@CsvSource({ "2, 18, 10", "5, 18, 10", "6, 9, 20", "9, 6, 30", "40, 6, 30" })
	void aLargerBusyClusterAnnouncesAndPollsLessOften(int instances, int announcements, int pollMillis) {
		PollPace pace = new PollPace();
		pace.found(8, 0);

		for (long now = MILLI; now <= 900 * MILLI; now += MILLI) {
			this.announcer.found(new News(true, 200), now);
			this.announcer.flush(now, instances);
		}

		assertThat(this.sent.get()).isEqualTo(announcements);
		assertThat(pace.pause(0, false, instances)).isEqualTo(pollMillis * MILLI);
	}

	@Test
	void aLargeClusterAnnouncesItsLastAppendOnceItIsNoLongerBusy() {
		this.announcer.found(new News(true, 200), 0);

		assertThat(this.announcer.flush(0, 10)).isEqualTo(50 * MILLI);
		assertThat(this.sent).hasValue(0);
		this.announcer.flush(50 * MILLI, 10);
		assertThat(this.sent).hasValue(1);
	}

	@Test
	void anInstancePollsSoonerWhileItsLatestWaitIsShortUnlessWritesAreAnnounced() {
		PollPace pace = new PollPace();
		CompletableFuture<Void> result = new CompletableFuture<>();
		pace.expect(new CompletableFuture<>(), -2000 * MILLI);
		assertThat(pace.pause(0, false, 3)).isEqualTo(150 * MILLI);

		pace.expect(result, MILLI);

		assertThat(pace.pause(0, false, 3)).isEqualTo(2 * MILLI);
		assertThat(pace.pause(101 * MILLI, false, 3)).isEqualTo(10 * MILLI);
		assertThat(pace.pause(0, true, 3)).isEqualTo(1000 * MILLI);
		result.complete(null);
		assertThat(pace.pause(101 * MILLI, false, 3)).isEqualTo(150 * MILLI);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anOwnBatchIsNewsOnceNoGapIsBeforeItIfOthersMayWaitForIt(boolean awaited) {
		LogFeed feed = new LogFeed(new SharedLog("orders", 5, null, null), (message) -> {
		}, (entries) -> awaited && !entries.isEmpty());
		Batch origin = new Batch(0, 0, 1, List.of());
		feed.take(new Page(List.of(origin), false), 0);
		feed.take(new Propose(List.of(new Entry.Command(new ProposalId(new NodeId(2), 1, 1), Payload.EMPTY))));
		Append sent = feed.nextAppend(EntryLimit.NONE, 0);
		Batch own = new Batch(2, 0, sent.mark(), sent.entries());

		assertThat(feed.take(new Page(List.of(origin, own), false), 0)).isEqualTo(new News(false, 0));
		assertThat(feed.take(new Page(List.of(origin, new Batch(1, 0, 7, List.of()), own), false), 0))
			.isEqualTo(new News(awaited, 0));
	}

	@Test
	void writesWhoseAnnouncementsAreLostMakePollsFaster() {
		PollPace pace = new PollPace();
		pace.found(8, 0);

		assertThat(pace.pause(0, true, 3)).isEqualTo(10 * MILLI);
	}

}
