package io.omnipaxos.node.state.internal;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index from which events are newer than a listener, whatever the clocks say. It is
 * taken when the node first reaches its cluster, so some earlier events may be new, too.
 * Thread-safe.
 */
public final class StartIndex {

	private static final Logger logger = LoggerFactory.getLogger(StartIndex.class);

	private volatile long index = Long.MAX_VALUE;

	/** Asks the cluster once the subscription of the listener has started. */
	public void find(ReplicatedLog<?> log, Subscription subscription) {
		subscription.reached(0)
			.thenCompose((nodeStarted) -> log.readBarrier())
			.thenAccept((barrier) -> this.index = barrier)
			.exceptionally((failure) -> {
				logger.debug("Log {}: only their times show which events are new", log.name(), failure);
				return null;
			});
	}

	/** Returns the index, or {@link Long#MAX_VALUE} while it is not known. */
	public long get() {
		return this.index;
	}

}
