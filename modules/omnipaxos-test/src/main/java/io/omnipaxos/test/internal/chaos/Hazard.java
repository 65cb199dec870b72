package io.omnipaxos.test.internal.chaos;

/** A kind of fault or load in a simulation. */
public enum Hazard {

	/** Messages are lost. */
	LOSS,

	/** Messages arrive twice. */
	DUPLICATION,

	/** Messages are delayed, and may overtake each other. */
	DELAY,

	/** Messages keep their order, even if they are delayed. */
	IN_ORDER,

	/** Single links are cut in one or both directions, and restored. */
	CUTS,

	/**
	 * Most links are cut, which leaves two halves, a hub, a chain or an isolated node.
	 */
	PARTITIONS,

	/** Both ends are notified when a link is restored. */
	ANNOUNCED_LINKS,

	/** Nodes lose their power, and restart with the data on their disks. */
	CRASHES,

	/** The leader crashes. */
	LEADER_CRASHES,

	/** Nodes are paused for longer than an election timeout. */
	PAUSES,

	/** Writes take time. */
	SLOW_DISKS,

	/** Storages fail, which stops their node. */
	DISK_ERRORS,

	/** Read barriers are requested. */
	BARRIERS,

	/** Logs are trimmed. */
	TRIMS,

	/** Logs are snapshotted. */
	SNAPSHOTS,

	/** Priorities change. */
	PRIORITIES,

	/** Nodes are told to take over. */
	TAKE_OVERS,

	/** Leaders are told to hand over. */
	HAND_OVERS,

	/** The configuration is ended. */
	STOP_SIGN,

	/** All limits are so low that they are reached. */
	TINY_LIMITS,

	/** Entries are replicated in batches. */
	BATCHES,

	/** Quorums are not majorities. */
	FLEXIBLE_QUORUMS,

	/** Pids have gaps and do not start at one. */
	SPARSE_PIDS,

	/** Timeouts differ from the usual one and two ticks. */
	ODD_TIMEOUTS,

	/** The two directions of a link have different faults. */
	UNEVEN_LINKS,

	/** Some entries are long. If the limits are low, they exceed them. */
	LONG_ENTRIES,

	/** Nodes are notified of lost connections, some of which are not lost. */
	ANNOUNCED_LOSSES,

	/** Storages are temporarily full. */
	FULL_STORAGES,

	/**
	 * Storages are temporarily unavailable for reads, which only stops nodes that are
	 * starting.
	 */
	STORAGES_AWAY,

	/** Nodes have different limits, timeouts and batches. */
	UNEVEN_NODES,

	/**
	 * Nodes have different limits for undecided entries, contrary to the documentation. A
	 * node with a lower limit may have no room for the log that it would have to adopt.
	 * So if only such nodes are connected to a quorum, none of them can lead.
	 */
	UNEVEN_LOGS,

	/**
	 * Nodes restart without their data, like those with storages in memory, if the others
	 * do not need their votes. Not combined with trims, because trimmed entries could not
	 * be restored.
	 */
	LOST_STORAGES,

	/** Snapshotters fail occasionally. */
	SNAPSHOTTER_ERRORS,

	/**
	 * No entries are appended in the second half of the faults, as they would help other
	 * nodes to catch up.
	 */
	SILENCE,

	/**
	 * Configurations end, and the log continues in the next one. Nodes follow one by one,
	 * some of them with an empty disk if the logs are not trimmed.
	 */
	NEXT_CONFIGURATIONS

}
