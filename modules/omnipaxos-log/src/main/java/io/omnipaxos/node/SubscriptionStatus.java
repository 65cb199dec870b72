package io.omnipaxos.node;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Status of a subscription.
 *
 * @param name its name, by default that of the listener's class
 * @param position index of the listener's next entry
 * @param behind number of decided entries that the listener has not processed
 * @param condition whether it is running
 * @param reason what blocks it, or {@code null} while it runs. A subscription that is
 * {@link Condition#FOLLOWING} has a reason while one call of its listener, of a query or
 * of a callback lasts longer than the node's {@linkplain ManagedNode#tolerance()
 * tolerance}
 * @param since when it became blocked, or {@code null} while it runs
 * @param late time since this node has seen the decision of the first entry that the
 * listener has not processed, or zero if there is none
 */
public record SubscriptionStatus(String name, long position, long behind, Condition condition, @Nullable String reason,
		@Nullable Instant since, Duration late) {

	/** Returns this status for a number of decided entries. */
	public SubscriptionStatus behind(long decided) {
		return new SubscriptionStatus(this.name, this.position, Math.max(0, decided - this.position), this.condition,
				this.reason, this.since, this.late);
	}

	/** Whether a subscription is running. */
	public enum Condition {

		/** The listener receives the entries as they are decided. */
		FOLLOWING,

		/** An entry can't be read or processed yet, and is retried. */
		WAITING,

		/** An operator has paused the listener. */
		PAUSED,

		/** The listener has thrown an exception, and receives no more entries. */
		FAILED

	}

}
