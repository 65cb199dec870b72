package io.omnipaxos.node.internal.members;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest loss of writes that this node has noticed, for a day. Thread-safe. */
final class LostWrites {

	private static final Logger logger = LoggerFactory.getLogger(LostWrites.class);

	private static final Duration KEPT = Duration.ofDays(1);

	private @Nullable String latest;

	private long sinceNanos;

	synchronized void report(String loss) {
		logger.error(loss);
		this.latest = loss;
		this.sinceNanos = System.nanoTime();
	}

	synchronized @Nullable String latest() {
		return (System.nanoTime() - this.sinceNanos < KEPT.toNanos()) ? this.latest : null;
	}

}
