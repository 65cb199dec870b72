package io.omnipaxos.core.storage;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;

/**
 * A change of the stored state. The operations of a batch are applied in order and
 * atomically.
 */
public sealed interface StorageOp {

	/**
	 * Starts a new session of the node, whose number is part of its proposals and
	 * heartbeats. Written again when the node promises or learns something in a later
	 * configuration than the stored one.
	 */
	record StartSession(long session, ClusterConfig configuration) implements StorageOp {
	}

	/** Stores the highest promised ballot. */
	record SetPromise(Ballot promise) implements StorageOp {
	}

	/** Stores the ballot of the leader whose log was adopted. */
	record SetAcceptedRound(Ballot acceptedRound) implements StorageOp {
	}

	/**
	 * Replaces the log from index {@code from} on by {@code entries}. Without entries,
	 * the log is truncated there.
	 */
	record Append(long from, List<Entry> entries) implements StorageOp {

		public Append {
			entries = List.copyOf(entries);
		}

	}

	/**
	 * Stores the decided index, the session table there, and the lineage of the decided
	 * prefix.
	 */
	record SetDecided(long index, SessionTable sessions, Lineage lineage) implements StorageOp {

		/** Creates an operation for a log whose lineage is not known. */
		public SetDecided(long index, SessionTable sessions) {
			this(index, sessions, Lineage.UNKNOWN);
		}

	}

	/** Drops the entries below {@code index}, and the snapshot. */
	record Trim(long index, SessionTable sessions) implements StorageOp {
	}

	/**
	 * Stages a piece of a snapshot. Pieces arrive in order; one with offset zero starts a
	 * new snapshot and discards the staged pieces. Readers do not see the snapshot before
	 * it is installed, and it need not survive a restart.
	 */
	record StageSnapshot(SnapshotId id, long offset, Payload data) implements StorageOp {
	}

	/**
	 * Installs the staged snapshot and replaces the previous one. Entries below its index
	 * are dropped, the others remain. A log that ended below the index now ends at it.
	 */
	record InstallSnapshot(SnapshotId id, SessionTable sessions) implements StorageOp {
	}

}
