package io.omnipaxos.node;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Code on a subscription's thread that waits. */
class BlockedSubscriptionTests {

	private final TestCluster cluster = TestCluster.of(1).start();

	private final ReplicatedLog<String> log = this.cluster.log(new NodeId(1));

	private final Subscription subscription = this.log.follow(0, (entry) -> {
	});

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aWaitForTheOwnSubscriptionFailsAndReadsContinue() {
		assertThat(onItsThread(() -> this.subscription.read(() -> "second").join())).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("thenCompose");
		assertThat(onItsThread(() -> this.subscription.reached(0).get())).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("thenCompose");

		assertThat(resultOf(this.subscription.read(() -> "third"))).isEqualTo("third");
	}

	@Test
	void waitsThatEndAreAllowed() {
		CompletableFuture<String> earlier = this.subscription.read(() -> "earlier");
		resultOf(earlier);

		assertThat(onItsThread(earlier::join)).succeedsWithin(Patience.LIMIT).isEqualTo("earlier");
		assertThat(onItsThread(() -> this.subscription.read(() -> "second")
			.completeOnTimeout("late", 1, TimeUnit.MILLISECONDS)
			.join())).succeedsWithin(Patience.LIMIT).isEqualTo("late");
		assertThat(onItsThread(() -> this.subscription.reached(0).orTimeout(1, TimeUnit.MILLISECONDS).get()))
			.failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withRootCauseInstanceOf(TimeoutException.class);
	}

	@Test
	void aCallbackThatDoesNotReturnIsNamedUntilItDoes() {
		CompletableFuture<Boolean> released = new CompletableFuture<>();
		CompletableFuture<Boolean> callback = this.subscription.reached(1).thenApply((position) -> released.join());
		resultOf(this.log.append("a"));

		await().untilAsserted(
				() -> assertThat(this.subscription.status().reason()).contains("has not returned at index 1"));
		assertThat(this.subscription.status().condition()).isEqualTo(Condition.FOLLOWING);

		released.complete(true);
		resultOf(callback);
		await().until(() -> this.subscription.status().reason() == null);
	}

	private <R> FutureTask<R> onItsThread(Callable<R> code) {
		FutureTask<R> task = new FutureTask<>(code);
		resultOf(this.subscription.read(0, () -> {
			task.run();
			return true;
		}));
		return task;
	}

}
