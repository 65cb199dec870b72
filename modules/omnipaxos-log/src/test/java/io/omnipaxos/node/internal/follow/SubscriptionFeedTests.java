package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step.Recent;
import io.omnipaxos.node.internal.log.TestWaiter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SubscriptionFeedTests {

	private final AtomicBoolean awaited = new AtomicBoolean();

	private final SubscriptionFeed feed = new SubscriptionFeed(this.awaited::get, Duration.ofMinutes(1));

	/** Waking its thread for each one takes longer than a command. */
	@Test
	void entriesGatherUntilSomeoneWaits() throws Exception {
		FutureTask<Step> next = new FutureTask<>(() -> this.feed.next(0));
		Thread thread = new Thread(next);
		thread.start();
		Awaitility.await().until(() -> rests(thread));

		this.feed.offer(recent(0));
		Awaitility.await().during(Duration.ofMillis(50)).until(() -> !next.isDone());
		this.awaited.set(true);
		this.feed.offer(recent(1));

		assertThat(next.get(10, TimeUnit.SECONDS)).isEqualTo(recent(0));
		assertThat(this.feed.next(1)).isEqualTo(recent(1));
	}

	@Test
	void commandsWithoutEventsDoNotWakeAFollower() throws Exception {
		FutureTask<Step> next = new FutureTask<>(() -> this.feed.next(0));
		Thread thread = new Thread(next);
		thread.start();
		Awaitility.await().until(() -> rests(thread));

		this.feed.offerDecided(1, false);
		Awaitility.await().during(Duration.ofMillis(50)).until(() -> !next.isDone());
		this.feed.offerDecided(2, true);

		assertThat(next.get(10, TimeUnit.SECONDS)).isEqualTo(new Step.Stored(2));
	}

	@Test
	void entriesAreHandedOverAtOnceWhileAReaderWaits() throws Exception {
		this.feed.add(new TestWaiter(2));
		FutureTask<Step> next = new FutureTask<>(() -> this.feed.next(0));
		Thread thread = new Thread(next);
		thread.start();
		Awaitility.await().until(() -> thread.getState() == Thread.State.WAITING);

		this.feed.offer(recent(0));

		assertThat(next.get(10, TimeUnit.SECONDS)).isEqualTo(recent(0));
	}

	/** Whoever is refused may ask at once for what has been reached. */
	@Test
	void aHoldUpRefusesOnlyThoseThatWaitForLaterPositions() {
		TestWaiter reached = new TestWaiter(1);
		TestWaiter later = new TestWaiter(2);
		later.whenComplete((index, refusal) -> this.feed.add(reached));
		this.feed.add(later);

		this.feed.holdUp(new IllegalStateException("unreadable"), 1);
		assertThat(later).isCompletedExceptionally();
		assertThat(reached).isNotDone();

		this.feed.answerReached(1);
		assertThat(reached).isCompletedWithValue(1L);
	}

	private static boolean rests(Thread thread) {
		return LockSupport.getBlocker(thread) != null && thread.getState() == Thread.State.TIMED_WAITING;
	}

	private static Recent recent(long index) {
		ProposalId id = new ProposalId(new NodeId(1), 1, index + 1);
		return new Recent(index, List.of(new Entry.Command(id, Payload.of(new byte[0]))), 1);
	}

}
