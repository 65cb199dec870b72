package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.PartlyEnqueuedException;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Footprint;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.UserCommand.Start;

/**
 * Submits the starts of one {@link DurableWork#enqueueAll}, one portion after the other.
 * So it takes no more of the log and the heap than they have room for, and other callers
 * get their turns. One thread at a time works on it.
 */
final class BulkStart {

	private final Starts starts;

	private final Setup setup;

	private final Queue<List<Start>> portions;

	private final Admission admission;

	private final int level = Levels.ofCaller(Levels.START);

	private final StartOrder order = new StartOrder();

	private final List<String> started = new ArrayList<>();

	private final CompletableFuture<List<String>> result = new CompletableFuture<>();

	BulkStart(Starts starts, Setup setup, Admission admission, Queue<List<Start>> portions) {
		this.admission = admission;
		this.starts = starts;
		this.setup = setup;
		this.portions = portions;
	}

	/** Returns a future of the ids. Call it once. */
	CompletableFuture<List<String>> submit() {
		next();
		return this.result;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void next() {
		List<Start> portion = this.portions.poll();
		if (portion == null) {
			this.result.complete(List.copyOf(this.started));
			return;
		}
		CompletableFuture.completedFuture(portion).thenCompose(this::send).whenCompleteAsync((sent, failure) -> {
			if (failure == null) {
				next();
			}
			else {
				fail((failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
						: failure);
			}
		}, this.setup.threads.callbacks());
	}

	private CompletableFuture<?> send(List<Start> portion) {
		if (!this.admission.isBelow(this.level)) {
			throw this.admission.refusalOfStart(portion.get(0).id());
		}
		List<CompletableFuture<Boolean>> answers = this.starts
			.together(() -> portion.stream().map((start) -> this.starts.submitUnused(start, this.order)).toList());
		CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
		return this.admission.count(portion.stream().mapToLong(Footprint::ofNew).sum(), all)
			.whenComplete((nothing, failure) -> {
				for (int i = 0; i < portion.size() && !answers.get(i).isCompletedExceptionally(); i++) {
					this.started.add(portion.get(i).id());
				}
			});
	}

	private void fail(Throwable cause) {
		this.result
			.completeExceptionally(this.started.isEmpty() ? cause : new PartlyEnqueuedException(this.started, cause));
	}

}
