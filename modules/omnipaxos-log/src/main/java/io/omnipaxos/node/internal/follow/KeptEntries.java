package io.omnipaxos.node.internal.follow;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;

import io.omnipaxos.node.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which entries a log keeps for a listener that needs each of them. */
final class KeptEntries {

	private static final Logger logger = LoggerFactory.getLogger(LogSubscription.class);

	private final Subscription subscription;

	private final Supplier<OptionalLong> checkpoint;

	/**
	 * The length of the cluster's log once the listener was blocked, beyond which this
	 * node has stored no checkpoint. The node's own log does not tell, because it may
	 * start empty.
	 */
	private volatile long initialLength = Long.MAX_VALUE;

	private volatile boolean tooFarBehind;

	KeptEntries(Subscription subscription, ListenerProfile<?> profile) {
		this.subscription = subscription;
		this.checkpoint = Objects.requireNonNullElse(profile.checkpoint(), () -> OptionalLong.of(0));
	}

	/**
	 * Only a listener that is blocked asks, because the stop of a node waits for its read
	 * barriers.
	 */
	boolean needsLength() {
		return this.initialLength == Long.MAX_VALUE && this.checkpoint.get().isEmpty()
				&& this.subscription.status().reason() != null;
	}

	void logHas(long length) {
		this.initialLength = length;
	}

	/**
	 * Returns the first index to keep, or {@link Long#MAX_VALUE} if the listener is more
	 * than a limit behind.
	 */
	long from(long decided, long limit) {
		long earliest = decided - limit;
		long needed = this.subscription.position();
		if (needed < earliest) {
			// Until a checkpoint is read, it may be at any index that is still within the
			// limit.
			needed = Math.max(needed, this.checkpoint.get().orElse(Math.min(earliest, this.initialLength)));
		}
		boolean within = needed >= earliest;
		if (!within && !this.tooFarBehind) {
			logger.warn("{} is {} entries behind, and at most {} are kept for it. It will receive"
					+ " a snapshot or a gap instead of compacted entries. If it is only slow, raise"
					+ " 'omnipaxos.listeners.keep-entries'", this.subscription, decided - needed, limit);
		}
		this.tooFarBehind = !within;
		return within ? needed : Long.MAX_VALUE;
	}

}
