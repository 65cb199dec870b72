package io.omnipaxos.node.internal.log;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.node.ReplicaStoppedException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The size of the inbox is limited, it merges ticks, and it wakes the waiting thread. */
class InboxTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final ReplicaStoppedException STOPPED = new ReplicaStoppedException("stopped");

	private final Inbox inbox = new Inbox(10_000);

	@Test
	void messagesBeyondTheBoundAreDropped() {
		assertThat(this.inbox.offer(messages(4000))).isTrue();
		assertThat(this.inbox.offer(messages(4000))).isTrue();
		assertThat(this.inbox.offer(messages(4000))).isFalse();
		assertThat(this.inbox.pollMessages()).isEqualTo(messages(4000));
		assertThat(this.inbox.offer(messages(4000))).isTrue();
	}

	/** Otherwise, the largest permitted message could never arrive. */
	@Test
	void aMessageOfAnySizeFitsAnEmptyInbox() {
		assertThat(this.inbox.offer(messages(20_000))).isTrue();
		assertThat(this.inbox.offer(messages(1))).isFalse();
	}

	@Test
	void smallMessagesAreBoundedInNumber() {
		Inbox large = new Inbox(Long.MAX_VALUE / 2);
		List<Envelope> one = List.of(new Envelope(N2, N1, 1, new HeartbeatRequest(1, 1)));
		int taken = 0;
		while (large.offer(one)) {
			taken++;
		}
		assertThat(taken).isBetween(1000, 100_000);
	}

	@Test
	void requestsGetThroughWhenMessagesDoNot() {
		this.inbox.offer(messages(20_000));
		Probe request = new Probe();
		this.inbox.offer(request);
		assertThat(this.inbox.pollRequest()).isSameAs(request);
	}

	/** A delay of a hundred ticks must not look like a hundred ticks without messages. */
	@Test
	void ticksThatPileUpAreOneTick() {
		for (int i = 0; i < 100; i++) {
			this.inbox.tick(1);
		}
		assertThat(this.inbox.pollTicks()).isEqualTo(1);
		assertThat(this.inbox.pollTicks()).isZero();
	}

	@Test
	void whereNothingHappensTheThreadSeesSeveralTicksTogether() {
		this.inbox.wakeAfter(5);
		for (int tick = 0; tick < 3; tick++) {
			this.inbox.tick(1);
		}
		assertThat(this.inbox.pollTicks()).as("woken by something else").isEqualTo(3);

		for (int tick = 0; tick < 4; tick++) {
			assertThat(this.inbox.tick(1)).isFalse();
		}
		assertThat(this.inbox.tick(1)).isTrue();
		assertThat(this.inbox.pollTicks()).isEqualTo(5);
	}

	/** They count at the end of the round; questions of a peer are answered at once. */
	@Test
	void answersToHeartbeatsWakeNoThreadWhereNothingHappens() {
		this.inbox.wakeAfter(5);
		Thread thread = new Thread(() -> {
			this.inbox.claim();
			this.inbox.await();
		});
		thread.start();
		await().until(() -> thread.getState() == Thread.State.WAITING);

		Ballot ballot = new Ballot(1, 1, 0, N2);
		this.inbox.offer(List.of(new Envelope(N2, N1, 1, new HeartbeatReply(1, 1, ballot, ballot, true, 0))));
		assertThat(thread.getState()).isEqualTo(Thread.State.WAITING);

		this.inbox.offer(List.of(new Envelope(N2, N1, 1, new HeartbeatRequest(1, 1))));
		await().until(() -> !thread.isAlive());
		assertThat(this.inbox.pollMessages()).isNotNull();
	}

	/** Otherwise, each would be a separate batch, and a message to each peer. */
	@Test
	void whatIsGatheredWakesTheThreadOnce() {
		List<Integer> batches = new CopyOnWriteArrayList<>();
		Thread thread = new Thread(() -> {
			this.inbox.claim();
			while (!this.inbox.isStopRequested()) {
				int requests = 0;
				while (this.inbox.pollRequest() != null) {
					requests++;
				}
				if (requests > 0) {
					batches.add(requests);
				}
				this.inbox.await();
			}
		});
		thread.start();
		await().until(() -> thread.getState() == Thread.State.WAITING);

		this.inbox.gather(() -> {
			for (int i = 0; i < 1000; i++) {
				this.inbox.offer(new Probe());
			}
		});

		await().until(() -> !batches.isEmpty());
		this.inbox.requestStop();
		assertThat(batches).containsExactly(1000);
	}

	@Test
	void theThreadSleepsOnWhereNothingIsGathered() {
		AtomicInteger wakes = new AtomicInteger();
		Thread thread = new Thread(() -> {
			this.inbox.claim();
			while (!this.inbox.isStopRequested()) {
				this.inbox.await();
				wakes.incrementAndGet();
			}
		});
		thread.start();
		await().until(() -> thread.getState() == Thread.State.WAITING);

		this.inbox.gather(() -> {
		});
		this.inbox.requestStop();

		await().until(() -> !thread.isAlive());
		assertThat(wakes).hasValue(1);
	}

	@Test
	void whatWaitsAtTheEndAndWhatComesLaterIsRefused() {
		Probe before = new Probe();
		Probe after = new Probe();
		this.inbox.offer(before);
		this.inbox.close(STOPPED);
		this.inbox.offer(after);
		assertThat(before.refused).isEqualTo(1);
		assertThat(after.refused).isEqualTo(1);
		assertThat(this.inbox.offer(messages(1))).isFalse();
	}

	/** Every round trip may lose a wake-up, which would block this test. */
	@Test
	void theSleepingThreadIsWokenEveryTime() {
		int rounds = 20_000;
		AtomicInteger taken = new AtomicInteger();
		Thread consumer = new Thread(() -> {
			this.inbox.claim();
			while (!this.inbox.isStopRequested()) {
				if (this.inbox.pollRequest() == null) {
					this.inbox.await();
				}
				else {
					taken.incrementAndGet();
				}
			}
		});
		consumer.start();
		List<Thread> producers = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			Thread producer = new Thread(() -> {
				for (int round = 0; round < rounds; round++) {
					this.inbox.offer(new Probe());
				}
			});
			producers.add(producer);
			producer.start();
		}
		await().untilAsserted(() -> assertThat(taken).hasValue(2 * rounds));
		this.inbox.requestStop();
		await().until(() -> !consumer.isAlive());
		await().until(() -> producers.stream().noneMatch(Thread::isAlive));
	}

	/** Two at a time would take the same one, and count it once. */
	@Test
	void oneThreadAtATimeEmptiesItWhileOthersStandIn() {
		int rounds = 20_000;
		AtomicInteger taken = new AtomicInteger();
		BooleanSupplier batch = () -> {
			boolean any = this.inbox.pollMessages() != null;
			if (any) {
				taken.setPlain(taken.getPlain() + 1);
			}
			return any;
		};
		Thread own = new Thread(() -> {
			this.inbox.claim();
			while (!this.inbox.isStopRequested()) {
				if (!batch.getAsBoolean()) {
					this.inbox.await();
				}
			}
		});
		own.start();
		for (int i = 0; i < 2; i++) {
			new Thread(() -> {
				for (int round = 0; round < rounds; round++) {
					while (!this.inbox.put(messages(1))) {
						Thread.yield();
					}
					this.inbox.standIn(batch);
				}
			}).start();
		}
		await().untilAsserted(() -> assertThat(taken).hasValue(2 * rounds));
		this.inbox.requestStop();
		await().until(() -> !own.isAlive());
	}

	private static List<Envelope> messages(int bytes) {
		Entry entry = new Entry.Command(new ProposalId(N2, 1, 1), Payload.of(new byte[bytes]));
		return List.of(new Envelope(N2, N1, 1, new Propose(List.of(entry))));
	}

	private static final class Probe implements Request {

		private int refused;

		@Override
		public void applyTo(OmniPaxos core) {
			throw new IllegalStateException("There is no core here");
		}

		@Override
		public void refuse(ReplicaStoppedException reason) {
			this.refused++;
		}

	}

}
