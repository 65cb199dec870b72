package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.internal.log.Replica;

/**
 * A configuration that was proposed to a log.
 *
 * @param next the next configuration
 * @param stopSign completes if it is decided, and fails otherwise
 * @param sinceNanos time of the proposal
 */
record Proposal(Replica log, ClusterConfig next, CompletableFuture<Appended> stopSign, long sinceNanos) {

	/**
	 * Wait after a refused one, because the storage of an unreachable node is unknown.
	 */
	private static final Duration PAUSE = Duration.ofMillis(100);

	/**
	 * Proposes members.
	 * @param metadata metadata to be decided with them
	 */
	static Proposal make(Replica log, Membership next, Payload metadata) {
		return new Proposal(log, next.configuration(), log.appends().end(metadata, next), System.nanoTime());
	}

	/** Returns whether it may still be decided. */
	boolean isOpen() {
		return !this.stopSign.isDone();
	}

	/** Returns whether another one is possible. */
	boolean isOver() {
		return !isOpen()
				&& (!this.stopSign.isCompletedExceptionally() || System.nanoTime() - this.sinceNanos > PAUSE.toNanos());
	}

	/**
	 * Withdraws it, unless it is decided.
	 * @return future of whether it was decided after all
	 */
	CompletableFuture<Boolean> withdraw() {
		this.log.appends().withdraw(this.stopSign);
		return this.stopSign.handle((where, failure) -> failure == null);
	}

}
