package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.TestCluster;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

/** A subscription can be closed even if its listener does not return. */
class ClosingHeldUpTests {

	private static final NodeId N1 = new NodeId(1);

	private static final Duration MOMENT = Duration.ofMillis(50);

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	/**
	 * Like a listener that ends the process, which closes the subscription on another
	 * thread.
	 */
	@Test
	void aListenerMayWaitForItsSubscriptionToBeClosed() {
		try (TestCluster cluster = TestCluster.of(1).start()) {
			CompletableFuture<Subscription> own = new CompletableFuture<>();
			own.complete(cluster.log(N1).follow(0, (entry) -> {
				LogSubscription<?> subscription = (LogSubscription<?>) resultOf(own);
				CompletableFuture.runAsync(() -> subscription.close(MOMENT)).join();
				this.stopped.complete(null);
			}));
			CompletableFuture<Long> never = resultOf(own).reached(2);
			resultOf(cluster.log(N1).append("fatal"));
			resultOf(this.stopped);
			assertThat(never).isCompletedExceptionally();
		}
	}

}
