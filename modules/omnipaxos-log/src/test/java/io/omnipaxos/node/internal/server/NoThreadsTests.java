package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.TestCluster;
import io.omnipaxos.node.internal.log.ForgetfulTrim;
import io.omnipaxos.node.internal.log.Outbound;
import io.omnipaxos.node.internal.log.Pulse;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaEvents;
import io.omnipaxos.node.internal.log.ReplicaStops;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A log on a machine that temporarily can't start more threads. */
class NoThreadsTests {

	private final OmniPaxosConfig config = TestCluster.of(1).build(new NodeId(1)).config();

	private final Replica replica = new Replica(this.config, new MemoryStorage(), "", null,
			new OccasionalThread("snapshots"), new Outbound("texts", new LocalNetwork().transport()),
			new ReplicaEvents("texts", List.of(), new ForgetfulTrim("data", 1), Map::of),
			new Pulse(Duration.ofMinutes(1)));

	private final TickSource ticks = new TickSource(Duration.ofMillis(5), null);

	private boolean exhausted = true;

	private final DefaultReplicatedLog<String> log = new DefaultReplicatedLog<>("test", TestCluster.TEXTS, this.config,
			NoThreadsTests::text, false, Participants.Voters::new, this::thread);

	@BeforeEach
	void start() {
		this.log.starting(this.replica, () -> Release.CURRENT);
		this.replica.start();
		this.ticks.start((count) -> {
			this.replica.tick(count);
			return 1;
		});
	}

	@AfterEach
	void stop() {
		this.ticks.stop();
		new ReplicaStops(Duration.ofMinutes(1)).stop(Map.of("texts", this.replica));
	}

	@Test
	void aSubscriptionThatCouldNotBeginIsNone() {
		List<LogEntry<String>> seen = new CopyOnWriteArrayList<>();
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> this.log.follow(0, seen::add));
		assertThat(Departure.handedOver(this.log)).isCompleted();

		this.exhausted = false;
		Subscription subscription = this.log.follow(0, seen::add);
		resultOf(this.log.append("later"));
		resultOf(subscription.reached(1));
		assertThat(seen).containsExactly(new LogEntry.Decided<>(0, "later"));
	}

	/** A thread that fails to start like one of the JVM. */
	private Thread thread(Runnable task) {
		boolean none = this.exhausted;
		return new Thread(task) {

			@Override
			public void start() {
				if (none) {
					throw new OutOfMemoryError("unable to create native thread");
				}
				super.start();
			}

		};
	}

	private static LogEntry<String> text(LogEntry<Payload> entry) {
		LogEntry.Decided<Payload> decided = (LogEntry.Decided<Payload>) entry;
		return new LogEntry.Decided<>(decided.index(), TestCluster.TEXTS.codec().decode(decided.value().array()));
	}

}
