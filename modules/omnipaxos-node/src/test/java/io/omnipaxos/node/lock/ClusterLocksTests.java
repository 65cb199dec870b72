package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.Countdown.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.lock.LockCluster.LASTING_LEASE;
import static io.omnipaxos.node.lock.LockCluster.NODE_LEASE;
import static io.omnipaxos.node.lock.LockCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Locks from the point of view of an application on several nodes. */
class ClusterLocksTests {

	private static final Duration LEASE = Duration.ofMinutes(1);

	private LockCluster cluster;

	private List<ClusterLocks> locks;

	private void start(Duration nodeLease) {
		this.cluster = new LockCluster(nodeLease, Clock.SYSTEM, 0, 0, 0);
		this.locks = this.cluster.locks;
	}

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	/** Resources start with 0 if they have seen no token. */
	@Test
	void theFirstTokenIsPositive() {
		start(LASTING_LEASE);
		assertThat(answer(this.locks.get(0).lock("report")).token()).isPositive();
	}

	@Test
	void oneNodeHoldsALockUntilItIsReleased() {
		start(LASTING_LEASE);
		ClusterLock first = answer(this.locks.get(0).tryLock("report", LEASE)).orElseThrow();
		assertThat(answer(this.locks.get(1).tryLock("report", LEASE))).isEmpty();
		assertThat(answer(this.locks.get(1).tryLock("other", LEASE))).isPresent();

		answer(first.release());
		Optional<ClusterLock> second = answer(this.locks.get(1).tryLock("report", LEASE));
		assertThat(second.orElseThrow().token()).isGreaterThan(first.token());
	}

	@Test
	void worksOneAfterTheOther() throws InterruptedException {
		start(LASTING_LEASE);
		CompletableFuture<ClusterLock> waiting = this.locks.get(0).runLocked("report", (lock) -> {
			CompletableFuture<ClusterLock> other = this.locks.get(1).lock("report");
			assertThat(answer(this.locks.get(2).tryLock("report", LEASE))).isEmpty();
			assertThat(other).isNotDone();
			return other;
		});
		assertThat(answer(waiting).isHeld()).isTrue();
	}

	@Test
	@Tag("full")
	void aLockOfADeadNodeIsFreeWhenItsLeaseIsOver() {
		start(NODE_LEASE);
		ClusterLock held = answer(this.locks.get(2).lock("report"));
		CompletableFuture<ClusterLock> next = this.locks.get(0).lock("report");
		this.cluster.nodes.get(2).stop(Duration.ZERO);
		long start = System.nanoTime();

		assertThat(answer(next).token()).isGreaterThan(held.token());
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(NODE_LEASE.multipliedBy(6));
	}

	/** It can't know the state of the others, and they wait for longer than it does. */
	@Test
	void aNodeThatIsCutOffHasLostItsLocksBeforeAnotherGetsThem() {
		start(NODE_LEASE);
		ClusterLock held = answer(this.locks.get(2).lock("report"));
		CompletableFuture<Boolean> heldWhenGranted = this.locks.get(0)
			.lock("report")
			.thenApply((lock) -> held.isHeld());
		assertThat(held.isHeld()).isTrue();
		this.cluster.network.isolate(new NodeId(3));

		answer(held.lost());
		assertThat(held.isHeld()).isFalse();
		assertThat(answer(heldWhenGranted)).isFalse();
	}

	/** The lease covers all of them, and lasts as long as there is one. */
	@Test
	@Tag("full")
	void locksAreHeldForAsLongAsTheirNodeIsThere() {
		start(NODE_LEASE);
		ClusterLock first = answer(this.locks.get(0).lock("first"));
		ClusterLock second = answer(this.locks.get(0).tryLock("second", LEASE)).orElseThrow();
		answer(first.release());
		CompletableFuture<ClusterLock> other = this.locks.get(1).lock("second");

		assertThat(other.copy().completeOnTimeout(null, NODE_LEASE.toMillis() * 2, TimeUnit.MILLISECONDS).join())
			.isNull();
		assertThat(second.isHeld()).isTrue();
		assertThat(second.lost()).isNotDone();
		second.close();
		assertThat(answer(other).isHeld()).isTrue();
		assertThat(second.isHeld()).isFalse();
		assertThat(second.lost()).isCompletedExceptionally();
	}

	@Test
	@Tag("full")
	void aLockEndsWithItsOwnLeaseAndCanBeExtended() {
		start(LASTING_LEASE);
		ClusterLock lock = answer(this.locks.get(0).tryLock("report", LEASE)).orElseThrow();
		Duration shorter = Duration.ofMillis(1500);
		assertThat(answer(lock.extend(shorter, shorter))).isTrue();
		CompletableFuture<Boolean> heldWhenGranted = this.locks.get(1)
			.lock("report")
			.thenApply((next) -> lock.isHeld());

		answer(lock.lost());
		assertThat(answer(heldWhenGranted)).isFalse();
		assertThat(answer(lock.extend(Duration.ZERO, LEASE))).isFalse();
	}

	@Test
	void aLockIsKeptForAsLongAsItWasAskedForAtLeast() {
		start(LASTING_LEASE);
		long start = System.nanoTime();
		answer(this.locks.get(0).tryLock("report", Duration.ofMillis(500), LEASE)).orElseThrow().close();
		answer(answer(this.locks.get(0).tryLock("longer", LEASE.dividedBy(2), LEASE)).orElseThrow().release());
		assertThat(answer(this.locks.get(0).tryLock("longer", LEASE))).isEmpty();

		answer(this.locks.get(1).lock("report"));
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
	}

	@Test
	void whatIsNotWantedAnyMoreIsReleasedAtOnce() {
		start(LASTING_LEASE);
		ClusterLock held = answer(this.locks.get(0).lock("report"));
		CompletableFuture<ClusterLock> givenUp = this.locks.get(1).lock("report");
		CompletableFuture<ClusterLock> next = this.locks.get(1).lock("report");
		givenUp.cancel(false);
		held.close();

		answer(answer(next).release());
		this.locks.get(2).lock("report").cancel(false);
		assertThat(answer(this.locks.get(0).lock("report")).isHeld()).isTrue();
	}

	/** The work under the lock may continue after the node has stopped. */
	@Test
	void aLockOutlivesItsNodeUntilItsLeaseIsOver() {
		start(NODE_LEASE);
		ClusterLock held = answer(this.locks.get(0).lock("report"));
		CompletableFuture<Boolean> heldWhenGranted = this.locks.get(1)
			.lock("report")
			.thenApply((lock) -> held.isHeld());
		this.cluster.nodes.get(0).stop(Duration.ofSeconds(10));

		assertThat(answer(heldWhenGranted)).isFalse();
	}

	/** Until the lease of the dead node ends, its lock is taken, and no one holds it. */
	@Test
	@Tag("full")
	void aLockOfADeadNodeIsNotHeldElsewhere() {
		start(NODE_LEASE);
		answer(this.locks.get(2).lock("report"));
		answer(this.locks.get(0).whenHeldElsewhere("report"));
		this.cluster.nodes.get(2).stop(Duration.ZERO);

		CompletableFuture<Void> held = this.locks.get(0).whenHeldElsewhere("report");
		ClusterLock next = answer(this.locks.get(0).lock("report"));
		assertThat(held).as("this node is no other").isNotDone();
		next.close();
		answer(this.locks.get(1).lock("report"));
		answer(held);
	}

	@Test
	void aLockThatIsKeptIsNotHeldElsewhere() {
		start(NODE_LEASE);
		answer(this.locks.get(0).tryLock("report", Duration.ofSeconds(1), LEASE)).orElseThrow().close();
		CompletableFuture<Void> held = this.locks.get(0).whenHeldElsewhere("report");

		answer(this.locks.get(0).lock("report"));
		assertThat(held).isNotDone();
	}

	/** Otherwise, each would be remembered until the node stops. */
	@Test
	void nothingIsGivenBackOfLocksThatWereTaken() {
		start(LASTING_LEASE);
		// The lease of a lock without a minimum time would be renewed meanwhile.
		answer(this.locks.get(0).tryLock("report", LEASE, LEASE));
		answer(this.locks.get(1).tryLock("report", LEASE));
		answer(this.locks.get(1).tryLock("report", LEASE, LEASE));
		ReplicatedLog<?> log = this.cluster.nodes.get(1).logs().iterator().next();
		long length = answer(log.readBarrier());

		answer(this.locks.get(1).releaseAll());
		assertThat(answer(log.readBarrier())).isEqualTo(length);
	}

	@Test
	void aNodeGivesItsLocksBackWhereItIsTold() {
		start(LASTING_LEASE);
		ClusterLock held = answer(this.locks.get(0).lock("report"));
		CompletableFuture<Void> lost = held.lost();
		answer(this.locks.get(0).releaseAll());

		assertThat(held.isHeld()).isFalse();
		assertThat(lost).isCompletedExceptionally();
		assertThat(answer(this.locks.get(1).tryLock("report", LEASE))).isPresent();
	}

	@Test
	@Tag("full")
	void costsNoWritesWhileNoLockIsHeld() {
		start(NODE_LEASE);
		answer(answer(this.locks.get(0).tryLock("report", LEASE)).orElseThrow().release());
		ReplicatedLog<?> log = this.cluster.nodes.get(0).logs().iterator().next();
		long length = answer(log.readBarrier());

		assertThat(log.awaitDecided(length + 1)
			.completeOnTimeout(-1L, NODE_LEASE.toMillis() * 2, TimeUnit.MILLISECONDS)
			.join()).isEqualTo(-1);
	}

	@Test
	void refusesWhatIsNoNameAndNoLease() {
		start(LASTING_LEASE);
		assertThatIllegalArgumentException().isThrownBy(() -> this.locks.get(0).lock(""))
			.withMessageContaining("1 to 200 characters");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.locks.get(0).tryLock("report", LEASE.plusSeconds(1), LEASE))
			.withMessage("A lock can't be held for at least PT1M1S and at most PT1M");
	}

}
