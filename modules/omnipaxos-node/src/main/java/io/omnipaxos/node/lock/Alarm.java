package io.omnipaxos.node.lock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs a task at the time that was set last. Thread-safe. */
final class Alarm {

	private final Runnable task;

	private final Executor threads;

	private CompletableFuture<Void> next = CompletableFuture.completedFuture(null);

	Alarm(Runnable task, Executor threads) {
		this.task = task;
		this.threads = threads;
	}

	synchronized void set(long nanos) {
		cancel();
		this.next = new CompletableFuture<>();
		this.next.thenRunAsync(this.task, this.threads);
		this.next.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS);
	}

	synchronized void cancel() {
		this.next.cancel(false);
	}

}
