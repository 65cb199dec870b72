package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.cache.Shop.Prices;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Instances whose caches are not read. */
@Tag("full")
@OmniPaxosTest(classes = Shop.class)
class RenewalsTests {

	private final TestCluster cluster;

	RenewalsTests(TestCluster cluster) {
		this.cluster = cluster;
	}

	@BeforeEach
	void bePatient() {
		evictions(1).setPatience(Shop.PATIENCE);
	}

	@Test
	void restingInstancesWriteNothing() {
		rest();
		repeatAfterAStall(() -> {
			long before = evictions(1).evict(List.of(7));
			rest();
			assertThat(evictions(1).evict(List.of(7))).isEqualTo(before + 1);
		});
	}

	@Test
	void firstReadAfterARestFindsTheValuesThatWereNotEvicted() {
		repeatAfterAStall(() -> {
			prices(1).clear();
			get(2, "kept", "old");
			get(2, "changed", "old");
			rest();
			prices(1).evict("changed");
			assertThat(List.of(get(2, "kept", "new"), get(2, "changed", "new"))).containsExactly("old", "new");
		});
	}

	@Test
	void instanceThatIsCutOffDuringItsRestServesNothing() {
		get(2, "cut off", "old");
		rest();
		this.cluster.isolate(2);
		assertThat(get(2, "cut off", "new")).isEqualTo("new");
	}

	@Test
	void restingInstanceRepeatsAnEvictionThatHasFailed() {
		rest();
		long before = evictions(1).evict(List.of(7)) + 1;
		OmniPaxosNode node = this.cluster.bean(1, OmniPaxosNode.class);
		node.refuseWrites("a test");
		assertThat(evictions(1).startForCaller(List.of(7))).failsWithin(Shop.PATIENCE);
		node.refuseWrites(null);
		await().atMost(Shop.PATIENCE).until(() -> !evictions(2).freshness().isFresh(7, before));
	}

	@Test
	void thirdConfirmationWithoutAReadReturnsTheLease() {
		Freshness freshness = new Freshness();
		CompletableFuture<?> done = CompletableFuture.completedFuture(true);
		Renewals renewals = new Renewals(this.cluster.replicated(1, EvictionTable.class), freshness, (index) -> done,
				() -> done, true);
		repeatAfterAStall(() -> {
			assertThat(renewals.start("holder").join()).isTrue();
			for (int round = 0; round < 3; round++) {
				freshness.reading();
				renewals.confirm();
				renewals.confirm();
				assertThat(freshness.hasLease()).isTrue();
			}
		});
		renewals.confirm();
		assertThat(freshness.hasLease()).isFalse();
	}

	/** Lets the time pass until no instance holds a lease. */
	private void rest() {
		Replicated<EvictionTable> table = this.cluster.replicated(1, EvictionTable.class);
		repeatAfterAStall(() -> {
			this.cluster.running().forEach((node) -> IntStream.range(0, 20).forEach((tick) -> evictions(node).tick()));
			assertThat(table.read((holders) -> holders.unawareOf(Long.MAX_VALUE)).join()).isEmpty();
		});
	}

	private static void repeatAfterAStall(ThrowingRunnable steps) {
		await().atMost(Shop.PATIENCE).pollDelay(Duration.ZERO).pollInSameThread().untilAsserted(steps);
	}

	private String get(long node, String key, String inDatabase) {
		return prices(node).get(key, () -> inDatabase);
	}

	private Prices prices(long node) {
		return this.cluster.bean(node, Prices.class);
	}

	private Evictions evictions(long node) {
		return this.cluster.bean(node, Evictions.class);
	}

}
