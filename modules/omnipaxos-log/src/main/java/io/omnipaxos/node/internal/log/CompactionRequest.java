package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * A trim, a snapshot or a renewal, from the call to its answer.
 *
 * @param <R> type of the answer
 */
final class CompactionRequest<R> extends CompletableFuture<R> implements Request {

	private final ToLongFunction<OmniPaxos> order;

	private final Consumer<CompactionRequest<R>> begun;

	/** Index up to which the log is compacted, once the protocol has reported it. */
	private long until;

	/**
	 * Creates a request.
	 * @param order gives it to the protocol, and returns up to which index it goes
	 * @param begun called once the protocol has accepted it
	 */
	CompactionRequest(ToLongFunction<OmniPaxos> order, Consumer<CompactionRequest<R>> begun) {
		this.order = order;
		this.begun = begun;
	}

	@Override
	public void applyTo(OmniPaxos core) {
		try {
			this.until = this.order.applyAsLong(core);
		}
		catch (CompactionException ex) {
			completeExceptionally(ex);
			return;
		}
		this.begun.accept(this);
	}

	@Override
	public void refuse(ReplicaStoppedException reason) {
		completeExceptionally(reason);
	}

	boolean isCoveredBy(long index) {
		return this.until <= index;
	}

}
