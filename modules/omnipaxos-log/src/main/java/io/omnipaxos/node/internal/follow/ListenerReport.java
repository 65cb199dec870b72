package io.omnipaxos.node.internal.follow;

import java.util.function.BooleanSupplier;

import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import org.jspecify.annotations.Nullable;

/**
 * What health has to know about a subscription. It has no reference to the listener, so
 * it can outlive a failure.
 *
 * @param status progress of the subscription
 * @param standing what its failure means
 * @param identity how its store is recognised, or {@code null} if it can't be a store
 * @param declaredState whether the application has declared it as the node's state
 * @param replays whether it would need the whole log again after a restart
 * @param replayed index up to which it has replayed the log, or {@link Long#MAX_VALUE}
 * once it has come to an entry of this process
 * @param ended whether a failure has ended it
 * @param queried tells whether the application answers from it
 */
record ListenerReport(SubscriptionStatus status, Standing standing, @Nullable ListenerIdentity identity,
		boolean declaredState, boolean replays, long replayed, boolean ended, BooleanSupplier queried) {

	/**
	 * Returns whether the node is down without the listener. Unless it is declared as
	 * state, it may be an export, whose target fails on all nodes at once. So it only
	 * counts during its replay or once it gets queries, and never while it waits for a
	 * retry.
	 * @param replayEnd length of the log at the start of the application
	 */
	boolean isState(long replayEnd) {
		return this.declaredState || (this.standing == Standing.STATE && this.status.condition() != Condition.WAITING
				&& (this.queried.getAsBoolean() || this.replayed < replayEnd));
	}

	boolean isNamed() {
		return this.identity != null && this.identity.name() != null;
	}

	boolean isOfStore() {
		return this.identity != null && (this.standing == Standing.STATE || this.queried.getAsBoolean());
	}

	/** Returns whether a new subscription feeds the same store. */
	boolean isContinuedBy(ListenerReport next) {
		if (this.identity == null || next.identity == null || !isOfStore()) {
			return false;
		}
		// A start often adds several listeners of one class, which all begin at index 0.
		boolean ofStart = next.standing == Standing.STATE && !next.declaredState;
		long from = next.status.position();
		return next.identity.isSameAs(this.identity)
				|| (!ofStart && next.identity.resembles(this.identity, from > 0 && from == this.status.position()));
	}

}
