package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Accepts read barriers and calls that wait for an index, and answers them. Callers ask
 * from any thread and never wait; the log's thread gives the answers.
 */
public final class Reads {

	/** Limit for futures without an append. */
	private static final int MAX_WAITERS = 100_000;

	private final Inbox inbox;

	private final LongSupplier decidedIndex;

	private final WaiterBudget budget = new WaiterBudget(MAX_WAITERS);

	/** By the ids of their barriers. */
	private final IndexWaiters barriers = new IndexWaiters();

	private final IndexWaiters decided = new IndexWaiters();

	private volatile boolean stopping;

	/**
	 * Creates the reads of a log.
	 * @param inbox way to the log's thread
	 * @param decidedIndex says how far the log is decided on this node
	 */
	Reads(Inbox inbox, LongSupplier decidedIndex) {
		this.inbox = inbox;
		this.decidedIndex = decidedIndex;
	}

	/** Asks how much of the log was decided on any node at the time of the call. */
	public CompletableFuture<Long> readBarrier() {
		if (this.stopping) {
			return CompletableFuture.failedFuture(new ReplicaStoppedException("This node is stopping"));
		}
		return ask(OmniPaxos::readBarrier, this.barriers);
	}

	/** Waits until this node has decided an index. */
	public CompletableFuture<Long> awaitDecided(long length) {
		long now = this.decidedIndex.getAsLong();
		if (now >= length && !this.inbox.isClosed()) {
			return CompletableFuture.completedFuture(now);
		}
		return ask((core) -> length, this.decided);
	}

	private CompletableFuture<Long> ask(ToLongFunction<OmniPaxos> question, IndexWaiters waiters) {
		ReadRequest request = new ReadRequest(question, waiters, this);
		if (this.budget.reserve(request)) {
			this.inbox.offer(request);
		}
		return request;
	}

	/** Refuses barriers from now on; earlier ones are still answered. */
	public void close() {
		this.stopping = true;
	}

	/** Returns whether a barrier waits for its answer. For the log's thread. */
	public boolean hasBarriers() {
		return this.barriers.size() > 0;
	}

	/** A request was refused or has reached the log's thread. */
	void noted(ReadRequest request) {
		this.budget.releaseOnceComplete(request);
	}

	/** Answers the reads that a notice concerns. For the log's thread. */
	public void answer(Notice notice) {
		if (notice instanceof Notice.BarrierReached reached) {
			answer(this.barriers, reached.upTo(), (barrier) -> barrier.reached(reached.index()));
		}
		else if (notice instanceof Notice.Stopped stopped) {
			this.decided.endAt(stopped.index() + 1);
			failAll(this.barriers, new LogSealedException("A stop-sign has ended the log before this read"));
		}
		answerDecided();
	}

	/** Answers those that wait for what is decided now. For the log's thread. */
	void answerDecided() {
		long index = this.decidedIndex.getAsLong();
		answer(this.decided, index, (waiter) -> waiter.answer(index));
	}

	private static void answer(IndexWaiters waiters, long index, Consumer<IndexWaiters.Waiter> how) {
		for (IndexWaiters.Waiter next = waiters.poll(index); next != null; next = waiters.poll(index)) {
			how.accept(next);
		}
	}

	private static void failAll(IndexWaiters waiters, RuntimeException reason) {
		answer(waiters, Long.MAX_VALUE, (waiter) -> waiter.failed(reason));
	}

	/** Ends the wait of the barriers that have no answer yet. For the log's thread. */
	public void failBarriers(RuntimeException reason) {
		failAll(this.barriers, reason);
	}

	/** The replica has stopped. For the log's thread. */
	public void failAll(ReplicaStoppedException reason) {
		failAll(this.barriers, reason);
		failAll(this.decided, reason);
	}

}
