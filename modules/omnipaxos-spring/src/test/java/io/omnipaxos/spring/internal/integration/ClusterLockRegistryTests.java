package io.omnipaxos.spring.internal.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LocalCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.LeaderEventPublisher;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DistributedLock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/**
 * Locks pass the tests of Spring Integration's own registries, between threads and
 * between nodes.
 */
class ClusterLockRegistryTests {

	private static LocalCluster cluster;

	private static ClusterLockRegistry first;

	private static ClusterLockRegistry second;

	@BeforeAll
	static void start() {
		cluster = new LocalCluster(ClusterLocks.log());
		first = new ClusterLockRegistry(ClusterLocks.on(cluster.node(0)));
		second = new ClusterLockRegistry(ClusterLocks.on(cluster.node(1)));
		// Any node may lead the log, and then ends expired leases.
		ClusterLocks.on(cluster.node(2));
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aThreadTakesALockAgainAndReleasesItAsOften() {
		Lock lock = first.obtain("again");
		lock.lock();
		assertThat(first.obtain("again").tryLock()).isTrue();
		lock.unlock();
		assertThat(second.obtain("again").tryLock()).isFalse();

		lock.unlock();
		assertThat(second.obtain("again").tryLock()).isTrue();
		second.obtain("again").unlock();
	}

	@Test
	void anotherThreadWaitsUntilTheLockIsReleased() throws Exception {
		Lock lock = first.obtain("threads");
		lock.lockInterruptibly();
		CompletableFuture<Boolean> tried = new CompletableFuture<>();
		CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(() -> {
			Lock same = first.obtain("threads");
			tried.complete(same.tryLock());
			same.lock();
			same.unlock();
			return true;
		});
		assertThat(tried).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(false);
		assertThat(second.obtain("threads").tryLock(100, TimeUnit.MILLISECONDS)).isFalse();
		assertThat(other).isNotDone();

		lock.unlock();
		assertThat(other).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(true);
	}

	@Test
	void onlyTheThreadThatHoldsALockReleasesIt() {
		Lock lock = first.obtain("owner");
		lock.lock();
		assertThat(CompletableFuture.runAsync(lock::unlock)).failsWithin(Duration.ofSeconds(20))
			.withThrowableThat()
			.withCauseInstanceOf(IllegalMonitorStateException.class);

		lock.unlock();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
	}

	@Test
	void anInterruptEndsTheWaitAndLeavesNoLock() throws InterruptedException {
		Lock held = second.obtain("interrupt");
		held.lock();
		CompletableFuture<Class<?>> end = new CompletableFuture<>();
		Thread waiting = new Thread(() -> {
			try {
				first.obtain("interrupt").lockInterruptibly();
			}
			catch (InterruptedException ex) {
				end.complete(ex.getClass());
			}
		});
		waiting.start();
		await().until(() -> waiting.getState() == Thread.State.WAITING);
		waiting.interrupt();
		assertThat(end).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(InterruptedException.class);

		held.unlock();
		assertThat(held.tryLock(20, TimeUnit.SECONDS)).isTrue();
		held.unlock();
	}

	/** A renewal fails if it is answered after its time to live. */
	@Test
	@Tag("full")
	void aLockEndsWithTheTimeToLiveOfItsLastRenewal() throws InterruptedException {
		DistributedLock lock = first.obtain("ttl");
		lock.lock(Duration.ofMinutes(1));
		first.renewLock("ttl", Duration.ofSeconds(3));
		assertThat(second.obtain("ttl").tryLock(Duration.ofSeconds(20), Duration.ofMinutes(1))).isTrue();

		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		second.obtain("ttl").unlock();
	}

	@Test
	void aTimeToLiveThatIsRefusedLeavesNoLock() throws InterruptedException {
		DistributedLock lock = first.obtain("refused");
		assertThatIllegalArgumentException().isThrownBy(() -> lock.lock(Duration.ZERO));

		assertThat(second.obtain("refused").tryLock(20, TimeUnit.SECONDS)).isTrue();
		second.obtain("refused").unlock();
	}

	@Test
	void aFreeLockIsTakenWithinAnyTime() throws InterruptedException {
		for (int i = 0; i < 20; i++) {
			Lock lock = first.obtain("free-" + i);
			assertThat(lock.tryLock(1, TimeUnit.NANOSECONDS)).isTrue();
			lock.unlock();
		}
	}

	@Test
	void keysMayHaveAnyLength() {
		String folder = "/srv/inbox/".repeat(50);
		first.obtain(folder + "a").lock();
		assertThat(second.obtain(folder + "a").tryLock()).isFalse();
		assertThat(second.obtain(folder + "b").tryLock()).isTrue();
		second.obtain(folder + "b").unlock();
		first.obtain(folder + "a").unlock();
	}

	@Test
	void aThreadThatHasLostItsLockLearnsItAndMayTakeItAnew() throws InterruptedException {
		DistributedLock lock = first.obtain("lost");
		lock.lock(Duration.ofMillis(50));
		assertThat(second.obtain("lost").tryLock(20, TimeUnit.SECONDS)).isTrue();
		assertThat(lock.tryLock()).isFalse();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		second.obtain("lost").unlock();

		lock.lock(Duration.ofMillis(50));
		assertThat(second.obtain("lost").tryLock(20, TimeUnit.SECONDS)).isTrue();
		second.obtain("lost").unlock();
		assertThat(lock.tryLock()).isFalse();
		assertThat(lock.tryLock()).isTrue();
		lock.unlock();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
	}

	@Test
	void aLockThatIsTakenAgainLastsForTheLongerTime() {
		DistributedLock lock = first.obtain("longer");
		lock.lock(Duration.ofMillis(1500));
		lock.lock(Duration.ofMinutes(1));
		await().during(Duration.ofMillis(2000)).until(() -> !second.obtain("longer").tryLock());
		lock.unlock();
		lock.unlock();
	}

	@Test
	void leadersAreElectedByLocks() throws Exception {
		List<String> events = Collections.synchronizedList(new ArrayList<>());
		LockRegistryLeaderInitiator one = initiator(first, "one", events);
		LockRegistryLeaderInitiator other = initiator(second, "other", events);
		one.start();
		await().until(() -> one.getContext().isLeader());
		other.start();

		one.stop();
		await().until(() -> other.getContext().isLeader());
		other.stop();
		await().until(() -> events.size() == 4);
		assertThat(events).containsSubsequence("one granted", "one revoked")
			.containsSubsequence("one granted", "other granted", "other revoked");
	}

	private static LockRegistryLeaderInitiator initiator(ClusterLockRegistry locks, String id, List<String> events) {
		LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(locks,
				new DefaultCandidate(id, "leader"));
		initiator.setHeartBeatMillis(50);
		initiator.setLeaderEventPublisher(new LeaderEventPublisher() {

			@Override
			public void publishOnGranted(Object source, Context context, String role) {
				events.add(id + " granted");
			}

			@Override
			public void publishOnRevoked(Object source, Context context, String role) {
				events.add(id + " revoked");
			}

			@Override
			public void publishOnFailedToAcquire(Object source, Context context, String role) {
				events.add(id + " failed");
			}

		});
		return initiator;
	}

}
