package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.internal.follow.RetryingListener.HoldUp;
import org.jspecify.annotations.Nullable;

/**
 * Times the calls of the application's code on a subscription's thread, so that other
 * threads can report one that does not return. Written without a fence, because that
 * happens for each entry, and it is read only from time to time.
 */
final class CurrentCall {

	/** Start of the call by {@link System#nanoTime}, or zero between two calls. */
	private final AtomicLong since = new AtomicLong();

	private volatile boolean waitingForNode;

	/** Waits for the node's storage or state. For the subscription's thread. */
	<R extends @Nullable Object> R awaitNode(Supplier<R> read) {
		this.waitingForNode = true;
		try {
			return read.get();
		}
		finally {
			this.waitingForNode = false;
		}
	}

	boolean isWaitingForNode() {
		return this.waitingForNode;
	}

	/** Makes a call. For the subscription's thread. */
	<E> void make(Consumer<? super E> call, E argument) {
		this.since.setRelease(System.nanoTime());
		try {
			call.accept(argument);
		}
		finally {
			this.since.setRelease(0);
		}
	}

	/** Returns how long the current call has lasted, or zero if there is none. */
	Duration duration() {
		long start = this.since.get();
		return (start != 0) ? Duration.ofNanos(System.nanoTime() - start) : Duration.ZERO;
	}

	/**
	 * Describes the call if it has lasted longer than a tolerance. The subscription still
	 * counts as following, because the call may only be slow.
	 */
	HoldUp holdUp(long position, Duration tolerance) {
		Duration lasted = duration();
		if (lasted.compareTo(tolerance) <= 0) {
			return HoldUp.NONE;
		}
		String reason = "the listener, a query or a callback has not returned at index %s for %s ms".formatted(position,
				lasted.toMillis());
		return new HoldUp(Condition.FOLLOWING, reason, Instant.now().minus(lasted));
	}

}
