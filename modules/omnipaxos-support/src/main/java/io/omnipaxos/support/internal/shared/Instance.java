package io.omnipaxos.support.internal.shared;

import java.util.Map;

import io.omnipaxos.core.model.NodeId;

/**
 * An instance that uses a shared storage. Times are milliseconds of the epoch, by the
 * clock of the storage.
 *
 * @param id node ID, drawn at its start
 * @param name name for operators, such as that of the host
 * @param started time of its first renewal
 * @param renewed time of its last renewal
 * @param now time at which this was read
 * @param facts what it has reported; unknown keys are ignored
 */
public record Instance(NodeId id, String name, long started, long renewed, long now, Map<String, String> facts) {

	/** Time after its last renewal for which an instance counts as running. */
	public static final long LEASE_MILLIS = 6000;

	public Instance {
		facts = Map.copyOf(facts);
	}

	public boolean isRunning() {
		return this.now - this.renewed < LEASE_MILLIS;
	}

}
