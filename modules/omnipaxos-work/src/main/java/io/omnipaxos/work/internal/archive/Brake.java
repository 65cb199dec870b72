package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * Slows down what adds to a crowded heap to the pace of the {@link Evictor}, so that
 * nothing has to be refused. Thread-safe.
 */
public final class Brake {

	private static final long PAUSE_MILLIS = 20;

	/**
	 * A writer that is silent for so long is blocked, and callers continue without it.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final long NONE = -1;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Supplier<Shares> shares;

	private final Admission admission;

	private final Lookups lookups;

	/** The writer's count of turns at which callers began to wait. */
	private long turns = NONE;

	private long since;

	Brake(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission, Supplier<Shares> shares) {
		this.lookups = lookups;
		this.admission = admission;
		this.shares = shares;
		this.table = table;
		this.setup = setup;
	}

	/** Returns whether {@link #pass} may have to wait, without asking the state. */
	public boolean mayHold() {
		return this.lookups.hasTable && !this.admission.isBelow(Levels.HALF);
	}

	/** Returns a future that completes when the caller may add to the heap. */
	public CompletableFuture<Void> pass() {
		return pass((works) -> false);
	}

	/** The same for a caller that has a further reason to wait in a crowded heap. */
	public CompletableFuture<Void> pass(Predicate<WorkTable> waits) {
		CompletableFuture<Void> passed = new CompletableFuture<>();
		check(waits, passed);
		return passed;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void check(Predicate<WorkTable> waits, CompletableFuture<Void> passed) {
		if (!mayHold()) {
			passed.complete(null);
			return;
		}
		Executor callbacks = this.setup.threads.callbacks();
		this.table.readLocal((works) -> holds(works) || waits.test(works)).whenCompleteAsync((held, failure) -> {
			if (failure != null) {
				passed.completeExceptionally(failure);
			}
			else if (held) {
				CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, callbacks)
					.execute(() -> check(waits, passed));
			}
			else {
				passed.complete(null);
			}
		}, callbacks);
	}

	/**
	 * Only growth counts. What the writer has left in the heap can't leave, or need not,
	 * so nobody waits for that.
	 */
	synchronized boolean holds(WorkTable works) {
		Archive archive = works.archive;
		long left = (archive != null) ? archive.bytesLeft : 0;
		long reported = (archive != null) ? archive.turnsOfWriter : 0;
		if (works.heapBytes() - left <= this.shares.get().bytes()) {
			this.turns = NONE;
			return false;
		}
		if (this.turns != reported) {
			this.turns = reported;
			this.since = System.nanoTime();
		}
		return System.nanoTime() - this.since < PATIENCE.toNanos();
	}

}
