package io.omnipaxos.work.internal.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Starts that have to be stored in their order. Once one has failed and has to be
 * repeated, the later ones fail too, because they would overtake it. Thread-safe.
 */
final class StartOrder {

	private volatile @Nullable Throwable failure;

	/** Sends a start, unless an earlier one has failed. */
	CompletableFuture<Boolean> send(Supplier<CompletableFuture<Boolean>> start) {
		Throwable earlier = this.failure;
		return (earlier != null) ? CompletableFuture.failedFuture(earlier) : watch(start.get());
	}

	<R> CompletableFuture<R> watch(CompletableFuture<R> start) {
		return start.whenComplete((result, thrown) -> {
			if (thrown != null) {
				note(thrown);
			}
		});
	}

	/** A start that is refused for good holds back no other. */
	void note(Throwable thrown) {
		if (Failure.causes(thrown)
			.noneMatch((cause) -> cause instanceof WorkRefusedException || cause instanceof IllegalArgumentException)) {
			this.failure = thrown;
		}
	}

	/** Returns why later starts have to fail, if they do. */
	@Nullable Throwable failure() {
		return this.failure;
	}

}
