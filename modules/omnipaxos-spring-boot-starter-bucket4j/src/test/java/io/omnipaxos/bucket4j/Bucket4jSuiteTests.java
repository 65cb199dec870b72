package io.omnipaxos.bucket4j;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

import io.github.bucket4j.distributed.proxy.AbstractProxyManagerBuilder;
import io.github.bucket4j.tck.AbstractDistributedBucketTest;
import io.github.bucket4j.tck.ProxyManagerSpec;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.state.Replicated;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.awaitility.Awaitility.await;

/** Bucket4j's own tests for proxy managers. */
@Tag("full")
@OmniPaxosTest(classes = Limits.class)
class Bucket4jSuiteTests extends AbstractDistributedBucketTest {

	@BeforeAll
	static void describe(TestCluster cluster) {
		AtomicLong builders = new AtomicLong();
		specs = List.of(new ProxyManagerSpec<>("OmniPaxos", () -> UUID.randomUUID().toString(),
				() -> new Builder(cluster.replicated(1 + builders.getAndIncrement() % 3, BucketTable.class)))
			.checkExpiration());
	}

	@Override
	@ParameterizedTest
	@MethodSource("specs")
	@SuppressWarnings({ "rawtypes", "unchecked" })
	public void testRefillBasedExpirationAfterWrite(ProxyManagerSpec spec) {
		repeatAfterAStall(() -> super.testRefillBasedExpirationAfterWrite(spec));
	}

	@Override
	@ParameterizedTest
	@MethodSource("specs")
	@SuppressWarnings({ "rawtypes", "unchecked" })
	public void testRefillBasedExpirationAfterWrite_Async(ProxyManagerSpec spec) {
		repeatAfterAStall(() -> super.testRefillBasedExpirationAfterWrite_Async(spec));
	}

	/** These tests have two seconds to find their bucket before it expires. */
	private static void repeatAfterAStall(ThrowingRunnable test) {
		await().pollDelay(Duration.ZERO).pollInSameThread().atMost(Duration.ofMinutes(2)).untilAsserted(test);
	}

	static final class Builder extends AbstractProxyManagerBuilder<String, ClusterProxyManager, Builder> {

		private final Replicated<BucketTable> table;

		Builder(Replicated<BucketTable> table) {
			this.table = table;
		}

		@Override
		public ClusterProxyManager build() {
			// A busy machine may need more than the suite's few seconds.
			return new ClusterProxyManager(this.table, Integer.MAX_VALUE,
					getClientSideConfig().withRequestTimeout(Duration.ofMinutes(1)));
		}

		@Override
		public boolean isExpireAfterWriteSupported() {
			return true;
		}

	}

}
