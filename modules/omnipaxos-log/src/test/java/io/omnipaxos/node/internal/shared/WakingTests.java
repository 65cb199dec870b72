package io.omnipaxos.node.internal.shared;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.omnipaxos.core.internal.shared.Anchor;
import io.omnipaxos.core.internal.shared.Announcements;
import io.omnipaxos.core.internal.shared.SharedStorage;
import io.omnipaxos.core.internal.shared.SharedStorage.Append;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.test.internal.MemoryDatabase;

import static org.assertj.core.api.Assertions.assertThat;

/** When an instance reads the writes of others, and when it announces its own. */
class WakingTests {

	private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

	@Test
	void anAnnouncementHasTheLogsReadInTheNextRound() {
		SharedStorage storage = new MemoryDatabase().connect();
		LocalLog local = new LocalLog(new MemoryStorageFactory("node-2", 0).open("orders"));
		LogLoop loop = new LogLoop(storage, new Roster(new NodeId(2), "host", List.of()), Map.of("orders", local),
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
		AtomicInteger sent = new AtomicInteger();
		Announcer announcer = new Announcer(new Announcements() {
			@Override
			public void announce() {
				sent.incrementAndGet();
			}
		}, 0);
		long later = 60_000 * MILLI;
		for (int i = 0; i < 1000; i++) {
			announcer.appending();
			announcer.flush(later);
		}
		assertThat(sent).hasValue(101);

		assertThat(announcer.flush(later + MILLI)).isEqualTo(9 * MILLI);
		assertThat(announcer.flush(later + 10 * MILLI)).isEqualTo(Long.MAX_VALUE);
		announcer.flush(2 * later);
		assertThat(sent).hasValue(102);
	}

	@Test
	void anInstanceThatExpectsWritesPollsSoonerForAWhileUnlessTheyAreAnnounced() {
		PollPace pace = new PollPace(0);
		assertThat(pace.pause(0, false)).isEqualTo(150 * MILLI);

		pace.expect(MILLI);

		assertThat(pace.pause(0, false)).isEqualTo(2 * MILLI);
		assertThat(pace.pause(41 * MILLI, false)).isEqualTo(20 * MILLI);
		assertThat(pace.pause(1000 * MILLI, false)).isEqualTo(150 * MILLI);
		assertThat(pace.pause(0, true)).isEqualTo(500 * MILLI);
	}

	@Test
	void writesWhoseAnnouncementsAreLostMakePollsFaster() {
		PollPace pace = new PollPace(0);
		pace.found(8, 0);

		assertThat(pace.pause(0, true)).isEqualTo(10 * MILLI);
	}

}
