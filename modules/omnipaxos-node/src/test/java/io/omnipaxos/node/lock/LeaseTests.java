package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.Countdown.Clock;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.lock.LockCluster.LASTING_LEASE;
import static io.omnipaxos.node.lock.LockCluster.NODE_LEASE;
import static io.omnipaxos.node.lock.LockCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** How long a lock is held, whatever clocks and callers do. */
class LeaseTests {

	private static final Duration LONG = Duration.ofMinutes(5);

	/** It has waited for some time, and has not seen that it got the lock. */
	@Test
	void aLockIsFreeWhoseCallerGivesUpWhenItIsGranted() {
		try (LockCluster cluster = new LockCluster(LASTING_LEASE, Clock.SYSTEM, 0)) {
			ClusterLocks locks = cluster.locks.get(0);
			CompletableFuture<ClusterLock> waiting = locks.lock("report").orTimeout(Patience.SECONDS, TimeUnit.SECONDS);
			CompletableFuture<?> trying = locks.tryLock("other", LONG, LONG);
			Awaitility.await().until(() -> waiting.isDone() && trying.isDone());

			assertThat(waiting.cancel(false)).isTrue();
			assertThat(trying.cancel(false)).isTrue();
			answer(locks.lock("report"));
			answer(locks.lock("other"));
		}
	}

	@Test
	void aLockCanBeTakenThatWasAskedForTooEarly() {
		OmniPaxosNode node = LockCluster.node(1, ClusterConfig.of(1, 1), new LocalNetwork());
		ClusterLocks locks = ClusterLocks.on(node);
		assertThatException().isThrownBy(() -> answer(locks.lock("report")));
		node.start();

		assertThat(answer(locks.lock("report")).isHeld()).isTrue();
		node.stop(Duration.ZERO);
	}

	@Test
	void aLockStaysWithACallerWhoHasSeenIt() {
		try (LockCluster cluster = new LockCluster(LASTING_LEASE, Clock.SYSTEM, 0)) {
			CompletableFuture<ClusterLock> asked = cluster.locks.get(0).lock("report");
			ClusterLock lock = answer(asked);
			CompletableFuture<ClusterLock> other = cluster.locks.get(0).lock("other");
			CompletableFuture<ClusterLock> used = other.thenApply((taken) -> taken);

			assertThat(asked.cancel(false)).isFalse();
			assertThat(lock.isHeld()).isTrue();
			ClusterLock taken = answer(used);
			assertThat(other.cancel(false)).isFalse();
			assertThat(taken.isHeld()).isTrue();
		}
	}

	@Test
	@Tag("full")
	void aLockIsToldLostWhenTheLeaseIsOverThatItWasExtendedTo() {
		try (LockCluster cluster = new LockCluster(LASTING_LEASE, Clock.SYSTEM, 0)) {
			ClusterLock lock = answer(cluster.locks.get(0).lock("report"));
			CompletableFuture<Void> lost = lock.lost();
			assertThat(answer(lock.extend(Duration.ZERO, LONG))).isTrue();
			assertThat(answer(lock.extend(Duration.ZERO, Duration.ofMillis(1500)))).isTrue();

			answer(lost);
			assertThat(lock.isHeld()).isFalse();
			assertThat(answer(lock.extend(Duration.ZERO, LONG))).isFalse();
		}
	}

	/** The cluster may have granted it, and the answer may still arrive. */
	@Test
	void aShorterLeaseCountsBeforeTheClusterAnswers() {
		try (LockCluster cluster = new LockCluster(LASTING_LEASE, Clock.SYSTEM, 0, 0, 0)) {
			ClusterLock lock = answer(cluster.locks.get(0).tryLock("report", LONG)).orElseThrow();
			cluster.network.isolate(new NodeId(1));
			CompletableFuture<Boolean> extended = lock.extend(Duration.ZERO, Duration.ofMillis(1));

			Awaitility.await().atMost(LASTING_LEASE.dividedBy(2)).until(() -> !lock.isHeld());
			assertThat(extended).isNotDone();
		}
	}

	/** The monotonic clock stops meanwhile. */
	@Test
	void aMachineThatWasSuspendedHoldsNothing() {
		AtomicLong slept = new AtomicLong();
		Clock clock = new Clock(System::nanoTime, () -> System.currentTimeMillis() + slept.get());
		try (LockCluster cluster = new LockCluster(NODE_LEASE, clock, 0)) {
			ClusterLock lock = answer(cluster.locks.get(0).lock("report"));
			ClusterLock kept = answer(cluster.locks.get(0).tryLock("kept", LONG, LONG)).orElseThrow();
			assertThat(lock.isHeld() && kept.isHeld()).isTrue();
			slept.addAndGet(LONG.toMillis());

			assertThat(lock.isHeld() || kept.isHeld()).isFalse();
			answer(lock.lost());
			answer(kept.lost());
			assertThat(answer(cluster.locks.get(0).lock("report")).isHeld()).isTrue();
		}
	}

	/** The cluster counts in seconds, and this node may receive both at once. */
	@Test
	@Tag("full")
	void oneNodeHoldsALockThatIsExtendedTwiceAtOnce() {
		try (LockCluster cluster = new LockCluster(NODE_LEASE, Clock.SYSTEM, 0, 0, 0)) {
			ClusterLock held = answer(cluster.locks.get(0).tryLock("report", Duration.ofMillis(1), LONG)).orElseThrow();
			CompletableFuture<Boolean> both = cluster.locks.get(1).lock("report").thenApply((next) -> held.isHeld());
			held.extend(NODE_LEASE.multipliedBy(10), LONG);
			answer(held.extend(Duration.ofMillis(1), LONG));

			Awaitility.await().during(NODE_LEASE.multipliedBy(2)).until(() -> held.isHeld() && !both.isDone());
			held.close();
			assertThat(answer(both)).isFalse();
		}
	}

	@Test
	void oneNodeHoldsALockWhereClocksDiffer() {
		try (LockCluster cluster = new LockCluster(LASTING_LEASE, Clock.SYSTEM, -50, 0, 50)) {
			for (int holder = 0; holder < 3; holder++) {
				ClusterLock held = answer(cluster.locks.get(holder).lock("report"));
				ClusterLocks others = cluster.locks.get((holder + 1) % 3);
				CompletableFuture<Boolean> both = others.lock("report").thenApply((next) -> {
					boolean stillHeld = held.isHeld();
					next.close();
					return stillHeld;
				});
				Awaitility.await().during(Duration.ofMillis(500)).until(() -> held.isHeld() && !both.isDone());
				held.close();
				assertThat(answer(both)).isFalse();
			}
		}
	}

	/** Another node's clock is ahead by more than that, which its commands show. */
	@Test
	@Tag("full")
	void aLockIsKeptForAsLongAsItWasAskedForWhereClocksDiffer() {
		Duration atLeast = NODE_LEASE.plusMillis(500);
		try (LockCluster cluster = new LockCluster(NODE_LEASE, Clock.SYSTEM, 0, 20, 0)) {
			long start = System.nanoTime();
			ClusterLock released = answer(cluster.locks.get(0).tryLock("released", atLeast, LONG)).orElseThrow();
			answer(cluster.locks.get(0).tryLock("dead", atLeast, LONG)).orElseThrow();
			ClusterLock extended = answer(cluster.locks.get(2).lock("extended"));
			answer(extended.extend(atLeast, LONG));
			answer(cluster.locks.get(1).lock("other"));
			answer(released.release());
			answer(extended.release());
			cluster.nodes.get(0).stop(Duration.ZERO);

			for (String name : new String[] { "released", "dead", "extended" }) {
				answer(cluster.locks.get(2).lock(name));
				assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(atLeast);
			}
		}
	}

}
