package io.omnipaxos.node.internal.follow;

import java.util.function.BooleanSupplier;

import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;

/**
 * What health has to know about a subscription. It has no reference to the listener, so
 * it can outlive a failure.
 *
 * @param status progress of the subscription
 * @param standing what its failure means
 * @param from index at which it has begun
 * @param declaredState whether the application has declared it as the node's state
 * @param replays whether it would need the whole log again after a restart
 * @param replayed index up to which it has replayed the log, or {@link Long#MAX_VALUE}
 * once it has come to an entry of this process
 * @param ended whether a failure has ended it
 * @param queried tells whether the application answers from it
 */
record ListenerReport(SubscriptionStatus status, Standing standing, long from, boolean declaredState, boolean replays,
		long replayed, boolean ended, BooleanSupplier queried) {

	/**
	 * Returns whether the node is down without the listener. Unless it is declared as
	 * state, it may be an export, whose target fails on all nodes at once. So it only
	 * counts during its replay or once it gets queries, and never while it waits for a
	 * retry.
	 * @param replayEnd length of the log at the start of the application
	 */
	boolean isState(long replayEnd) {
		return this.declaredState || (this.standing == Standing.STATE && !isWaiting()
				&& (this.queried.getAsBoolean() || this.replayed < replayEnd));
	}

	boolean isWaiting() {
		return this.status.condition() == Condition.WAITING;
	}

	long position() {
		return this.status.position();
	}

}
