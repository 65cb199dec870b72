package io.omnipaxos.spring.internal.shedlock;

import java.time.Duration;
import java.util.Optional;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LocalCluster;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** The provider passes ShedLock's own tests, and works across nodes. */
@Tag("full")
class ClusterLockProviderTests extends AbstractExtensibleLockProviderIntegrationTest {

	private static LocalCluster cluster;

	private static ExtensibleLockProvider first;

	private static ExtensibleLockProvider second;

	private static ExtensibleLockProvider cutOff;

	@BeforeAll
	static void start() {
		cluster = new LocalCluster(ClusterLocks.log());
		first = new ClusterLockProvider(ClusterLocks.on(cluster.node(0)));
		second = new ClusterLockProvider(ClusterLocks.on(cluster.node(1)));
		cutOff = new ClusterLockProvider(ClusterLocks.on(cluster.node(2)), Duration.ofMillis(200));
		cluster.start();
		// ShedLock's leases are too short for the first election.
		first.lock(lockConfig("first")).orElseThrow().unlock();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Override
	protected ExtensibleLockProvider getLockProvider() {
		return first;
	}

	/** For the other node, a lease may end some milliseconds later. */
	@Override
	protected void assertUnlocked(String lockName) {
		assertUnlockedWithin(Duration.ofSeconds(5), lockName);
	}

	private void assertUnlockedWithin(Duration time, String lockName) {
		await().atMost(time)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> second.lock(lockConfig(lockName)), Optional::isPresent)
			.ifPresent(SimpleLock::unlock);
	}

	@Override
	protected void assertLocked(String lockName) {
		assertThat(second.lock(lockConfig(lockName))).isEmpty();
	}

	/**
	 * ShedLock's own tests of a lock that ends ask for 2 and 50 milliseconds, which may
	 * be over before a busy cluster has answered.
	 */
	@Override
	@Test
	public void shouldTimeout() {
		lockForASecond();

		assertUnlockedWithin(Duration.ofSeconds(5), this.LOCK_NAME1);
	}

	/** A lock that has ended before its answer arrives is not granted. */
	private SimpleLock lockForASecond() {
		return await()
			.until(() -> first.lock(lockConfig(this.LOCK_NAME1, Duration.ofSeconds(1), Duration.ZERO)),
					Optional::isPresent)
			.orElseThrow();
	}

	/** ShedLock's own test asks once, a few milliseconds after the time has ended. */
	@Override
	@Test
	public void shouldLockAtLeastFor() {
		long start = System.nanoTime();
		first.lock(lockConfig(this.LOCK_NAME1, Duration.ofMinutes(5), LOCK_AT_LEAST_FOR)).orElseThrow().unlock();
		assertUnlockedWithin(Duration.ofMinutes(1), this.LOCK_NAME1);
		// The cluster counts whole milliseconds.
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(LOCK_AT_LEAST_FOR.minusMillis(2));
	}

	@Override
	@Test
	public void shouldNotBeAbleToExtendExpiredLock() {
		SimpleLock lock = lockForASecond();
		assertUnlockedWithin(Duration.ofSeconds(5), this.LOCK_NAME1);

		assertThat(lock.extend(Duration.ofSeconds(10), Duration.ZERO)).isEmpty();
	}

	/** The scheduler has its error handler for that, and the thread for other jobs. */
	@Test
	void aNodeThatIsCutOffGetsNoLock() {
		cluster.isolate(2);
		try {
			assertThatExceptionOfType(LockException.class)
				.isThrownBy(() -> cutOff.lock(lockConfig(this.LOCK_NAME1, Duration.ofMinutes(5), Duration.ZERO)))
				.withMessageContaining("Check whether the database is available, or a majority of the nodes run");
		}
		finally {
			cluster.heal();
		}
		// A requested lock may be granted now, and is released.
		assertUnlockedWithin(Duration.ofSeconds(10), this.LOCK_NAME1);
	}

}
