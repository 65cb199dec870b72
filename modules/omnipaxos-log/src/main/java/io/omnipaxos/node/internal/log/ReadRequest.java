package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Waits for an index of the log, or for a read barrier, whose id is then what it waits
 * for. The future completes with the index that is decided then. Counts as waiting until
 * the log's thread has seen it, even if the caller has given up.
 */
final class ReadRequest extends CompletableFuture<Long> implements Request, IndexWaiters.Waiter {

	private final ToLongFunction<OmniPaxos> question;

	private final IndexWaiters waiters;

	private final Reads reads;

	/** For the log's thread. */
	private long index;

	/**
	 * Creates a request.
	 * @param question returns what to wait for
	 * @param waiters the others that wait for the same
	 * @param reads those of the log
	 */
	ReadRequest(ToLongFunction<OmniPaxos> question, IndexWaiters waiters, Reads reads) {
		this.question = question;
		this.waiters = waiters;
		this.reads = reads;
	}

	@Override
	public void applyTo(OmniPaxos core) {
		try {
			if (!isDone()) {
				this.index = this.question.applyAsLong(core);
				this.waiters.add(this);
				this.reads.answerDecided();
			}
		}
		catch (LogSealedException ex) {
			completeExceptionally(ex);
		}
		this.reads.noted(this);
	}

	@Override
	public void refuse(ReplicaStoppedException reason) {
		completeExceptionally(reason);
		this.reads.noted(this);
	}

	@Override
	public long index() {
		return this.index;
	}

	@Override
	public void reached(long decided) {
		complete(decided);
	}

	@Override
	public void failed(RuntimeException reason) {
		completeExceptionally(reason);
	}

}
