package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.FaultyStorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.TestCluster;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A replica ends even if its storage does not answer. */
class ReplicaStopsTests {

	private static final NodeId N1 = new NodeId(1);

	private static final Duration MOMENT = Duration.ofMillis(50);

	private final FaultyStorageFactory storage = new FaultyStorageFactory();

	@Test
	void aWriteThatHangsIsLeftBehindAndItsStorageClosedWhenItReturns() {
		Replica replica = replica();
		this.storage.writes().hold();
		try {
			replica.start();
			await().until(this.storage.writes()::isHolding);
			stopForAMoment(replica);
			assertThat(this.storage.open()).containsExactly("texts");
		}
		finally {
			this.storage.writes().release();
		}
		await().until(this.storage.open()::isEmpty);
	}

	@Test
	void aReadThatHangsIsLeftBehindAndItsStorageClosedWhenItReturns() {
		Replica replica = replica();
		this.storage.reads().hold();
		try {
			replica.start();
			// On a separate thread: with two cores, Java 25 has only one thread for all.
			CompletableFuture<?> reading = CompletableFuture.runAsync(() -> replica.view().stored().entries(0, 1, 1),
					(task) -> DaemonThread.of(task, "reader").start());
			await().until(this.storage.reads()::isHolding);
			stopForAMoment(replica);
			assertThat(reading).isNotDone();
			assertThat(this.storage.open()).containsExactly("texts");
		}
		finally {
			this.storage.reads().release();
		}
		await().until(this.storage.open()::isEmpty);
	}

	/** On another thread, because this one may be allowed to pass where it waits. */
	private static void stopForAMoment(Replica replica) {
		resultOf(CompletableFuture.runAsync(() -> new ReplicaStops(MOMENT).stop(Map.of("texts", replica))));
	}

	@Test
	void whatHoldsAnEndUpIsNamed() {
		Replica replica = replica();
		this.storage.writes().hold();
		try {
			replica.start();
			await().until(this.storage.writes()::isHolding);
			Exception holdUp = replica.stop().holdUp();
			assertThat(holdUp).hasMessageContaining("omnipaxos-texts-1");
			assertThat(holdUp.getStackTrace()).anyMatch((place) -> place.getMethodName().equals("write"));
		}
		finally {
			this.storage.writes().release();
		}
	}

	@Test
	void aReplicaThatWasNotStartedIsStopped() {
		new ReplicaStops(Duration.ofMinutes(1)).stop(Map.of("texts", replica()));
		assertThat(this.storage.open()).isEmpty();
	}

	private Replica replica() {
		OmniPaxosConfig config = TestCluster.of(1).build(N1).config();
		return new Replica(config, this.storage.open("texts"), "", null, new OccasionalThread("snapshots"),
				new Outbound("texts", new LocalNetwork().transport()),
				new ReplicaEvents("texts", List.of(), new ForgetfulTrim(this.storage.storageId(), 1), Map::of),
				new Pulse(Pulse.tolerance(config, Duration.ofMillis(5))));
	}

}
