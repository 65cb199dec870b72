package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageUnavailableException;
import org.jspecify.annotations.Nullable;

/** An event in a replica that its owner waits for. */
public sealed interface Notice {

	/**
	 * More of the log is decided. Notices of this kind and {@link SnapshotInstalled}
	 * cover the log without a gap, beginning at the decided index at start. All entries
	 * in the notice are on this node's disk. This node's own proposals among them are
	 * complete.
	 *
	 * @param from index of the first of the entries
	 * @param entries decided entries
	 */
	record Decided(long from, List<Entry> entries) implements Notice {
	}

	/**
	 * A snapshot from another node has replaced entries that this node never decided one
	 * by one. This node's own proposals that the session table covers are decided, at
	 * unknown indexes.
	 *
	 * @param snapshot which entries the snapshot covers
	 * @param sessions session table at its index
	 */
	record SnapshotInstalled(SnapshotId snapshot, SessionTable sessions) implements Notice {
	}

	/**
	 * A proposal of this node was not decided and never will be: a stop-sign before it
	 * has ended the log.
	 *
	 * @param id proposal
	 */
	record ProposalRefused(ProposalId id) implements Notice {
	}

	/**
	 * It is unknown whether a proposal of this node was decided, because the node's
	 * session counter had gone back.
	 *
	 * @param id proposal
	 */
	record ProposalUnknown(ProposalId id) implements Notice {
	}

	/**
	 * This node has decided everything that reads at these barriers have to see.
	 *
	 * @param upTo highest id of a reached barrier; all lower ones are reached too
	 * @param index decided index that the reads have to see
	 */
	record BarrierReached(long upTo, long index) implements Notice {
	}

	/**
	 * The leader that this node follows has changed.
	 *
	 * @param leader leader, or {@code null} if none is known
	 * @param ballot ballot of that leader, or of the previous one if none is known
	 */
	record LeaderChanged(@Nullable NodeId leader, Ballot ballot) implements Notice {
	}

	/**
	 * The configuration has ended, and the log does not continue until the nodes are
	 * restarted in the next one: nothing is decided after this index, and no further
	 * barrier is reached. Sent again at every start of the replica.
	 *
	 * @param index index of the stop-sign
	 * @param stopSign decided stop-sign
	 */
	record Stopped(long index, Entry.StopSign stopSign) implements Notice {
	}

	/**
	 * The log continues with other nodes, or with other storages of the same nodes.
	 * Pending requests of this node are completed in the new configuration. Sent again at
	 * every start of a replica whose log has left the configuration in the settings.
	 *
	 * @param index index after the stop-sign that began this membership
	 * @param membership nodes of the log from that index on
	 * @param member whether this node is one of them and votes; otherwise it is a learner
	 */
	record MembersChanged(long index, Membership membership, boolean member) implements Notice {
	}

	/** The log was trimmed or snapshotted up to {@code index}, as requested. */
	record Compacted(long index, boolean snapshot) implements Notice {
	}

	/**
	 * A compaction has failed. The log is unchanged.
	 *
	 * @param index requested index
	 * @param cause exception of the snapshotter
	 */
	record CompactionFailed(long index, Throwable cause) implements Notice {
	}

	/**
	 * The transfer that {@link OmniPaxos#renew} started has ended.
	 *
	 * @param from node that was asked for its snapshot
	 * @param index number of entries that the snapshot covers, or had to cover
	 * @param taken whether the log now begins with that snapshot; if not, the node did
	 * not send one for minutes, and the log is unchanged
	 */
	record Renewed(NodeId from, long index, boolean taken) implements Notice {
	}

	/**
	 * Not sent by this version: the protocol no longer reads from a storage that may be
	 * unavailable.
	 *
	 * @param cause exception of the storage
	 */
	record StorageAway(StorageUnavailableException cause) implements Notice {
	}

	/**
	 * A peer has sent an invalid message, which this node ignored.
	 *
	 * @param from peer
	 * @param message kind of the message
	 * @param nonsense what is invalid in it
	 */
	record MessageRefused(NodeId from, String message, String nonsense) implements Notice {

		/**
		 * The objection to a peer that holds another log than this node. Sent once, until
		 * the peer reports another log.
		 */
		public static final String ANOTHER_LOG = "another log";

	}

	/**
	 * This node lags behind, and every node that it asked has already compacted the
	 * entries that it needs. It keeps asking.
	 *
	 * @param from first index that this node needs
	 * @param availableFrom first index that another node still has
	 */
	record CatchUpImpossible(long from, long availableFrom) implements Notice {
	}

}
