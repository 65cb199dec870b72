package io.omnipaxos.support.internal.text;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.omnipaxos.core.model.NodeId;

/**
 * Prevents repeated messages from filling the log file: the same text is logged once a
 * minute for each peer. The number of different ones is limited to {@value #MOST},
 * because the text may come from the peer. Thread-safe.
 */
public final class Repetitions {

	private static final int MOST = 8;

	private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final LongSupplier nanoTime;

	private final Map<NodeId, Map<String, Long>> said = new HashMap<>();

	public Repetitions() {
		this(System::nanoTime);
	}

	/**
	 * Creates an empty instance.
	 * @param nanoTime clock that only goes forward
	 */
	public Repetitions(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/**
	 * Returns whether a text is to be logged now, which the caller then does.
	 * @param peer the node in question
	 * @param what identifies the text
	 */
	public synchronized boolean isDue(NodeId peer, String what) {
		long now = this.nanoTime.getAsLong();
		Map<String, Long> ofPeer = this.said.computeIfAbsent(peer, (key) -> new HashMap<>());
		ofPeer.values().removeIf((before) -> now - before >= PERIOD_NANOS);
		return ofPeer.size() < MOST && ofPeer.putIfAbsent(what, now) == null;
	}

}
