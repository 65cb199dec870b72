package io.omnipaxos.node.internal.inspect;

import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/** Keeps a log from being compacted on this node, however long it gets. Thread-safe. */
public final class LogHold {

	private final DefaultReplicatedLog<?> log;

	private final AtomicBoolean released = new AtomicBoolean();

	/** Begins to hold a log, also before its node has started. */
	public LogHold(ReplicatedLog<?> log) {
		this.log = (DefaultReplicatedLog<?>) log;
		this.log.followers().copyBegins();
	}

	/**
	 * Returns whether the log obeys. It does from its next tick, unless its storage is
	 * full.
	 */
	public boolean isInEffect() {
		return this.log.keepsAllEntries();
	}

	public void release() {
		if (this.released.compareAndSet(false, true)) {
			this.log.followers().copyEnds();
		}
	}

}
