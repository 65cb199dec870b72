package io.omnipaxos.node;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A node whose storage is slow serves reads while it writes. */
class ServingDuringWritesTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final NodeId N3 = new NodeId(3);

	private static final int SLOW_WRITES = 70;

	private static final Duration SLOW = Duration.ofMillis(3);

	private final FaultyStorageFactory storage = new FaultyStorageFactory();

	@Test
	void aReadDoesNotWaitForAWriteButAnAppendDoes() {
		try (TestCluster cluster = TestCluster.of(1).with(N1, this.storage).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			long length = writeSlowly(log);
			CompletableFuture<Appended> held = appendAndHold(log);
			CompletableFuture<Appended> next = log.append("next");

			assertThat(resultOf(log.readBarrier())).isEqualTo(length);

			assertThat(held).isNotDone();
			this.storage.writes().release();
			assertThat(resultOf(next).index()).isEqualTo(length + 1);
		}
	}

	@Test
	void aFollowerConfirmsReadsDuringAWriteAndTakesEntriesAfterIt() {
		// An election would need a write of the follower.
		try (TestCluster cluster = TestCluster.of(3)
			.with(N1, this.storage)
			.with((ServerConfig server) -> server.withElectionTickTimeout(100_000))
			.start()) {
			ReplicatedLog<String> leader = cluster.log(N2);
			leader.tryBecomeLeader();
			assertThat(cluster.leader()).isEqualTo(N2);
			long length = writeSlowly(cluster.log(N1));
			cluster.kill(N3);
			CompletableFuture<Appended> held = appendAndHold(leader);
			CompletableFuture<Appended> next = leader.append("next");

			assertThat(resultOf(leader.readBarrier())).isEqualTo(length);

			assertThat(held).isNotDone();
			this.storage.writes().release();
			assertThat(resultOf(next).index()).isEqualTo(length + 1);
		}
	}

	@Test
	void aSlowWriteThatFailsStopsTheLog() {
		assertStopsTheLog(() -> this.storage.failWrites("the disk has gone"));
	}

	@Test
	void aSlowWriteThatThrowsACheckedExceptionStopsTheLog() {
		assertStopsTheLog(() -> this.storage.failWritesUndeclared(new IOException("the disk has gone")));
	}

	private void assertStopsTheLog(Runnable fault) {
		try (TestCluster cluster = TestCluster.of(1).with(N1, this.storage).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			writeSlowly(log);
			CompletableFuture<Appended> held = appendAndHold(log);

			fault.run();
			this.storage.writes().release();

			assertThat(held).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withCauseInstanceOf(OutcomeUnknownException.class)
				.withMessageContaining("the disk has gone");
		}
	}

	/**
	 * Even a slow disk has some fast writes. Returns the length of the log afterwards.
	 */
	private long writeSlowly(ReplicatedLog<String> log) {
		for (int i = 0; i < SLOW_WRITES; i++) {
			this.storage.slowDown((i == SLOW_WRITES - 10) ? Duration.ZERO : SLOW);
			resultOf(log.append("slow"));
		}
		return SLOW_WRITES;
	}

	private CompletableFuture<Appended> appendAndHold(ReplicatedLog<String> log) {
		this.storage.writes().hold();
		CompletableFuture<Appended> append = log.append("held");
		await().pollInterval(SLOW).until(this.storage.writes()::isHolding);
		return append;
	}

}
