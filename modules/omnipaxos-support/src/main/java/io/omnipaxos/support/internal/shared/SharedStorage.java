package io.omnipaxos.support.internal.shared;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;

/**
 * One connection to the logs and instances of a cluster, for one thread.
 * <p>
 * No method keeps a lock for which others wait, so a paused caller blocks no other. A
 * method that throws a {@link StorageException} may have taken effect, or take effect
 * later. The next call connects again. It is a {@link StorageUnavailableException} if a
 * retry may succeed without an operator.
 */
public interface SharedStorage extends AutoCloseable {

	/** Node ID under which the storage answers. */
	NodeId VOTER = new NodeId(1);

	/** The only configuration of a shared log. */
	ClusterConfig CONFIGURATION = ClusterConfig.of(1, VOTER.value());

	/** Maximum size of a piece of a snapshot, and of a batch of several entries. */
	int PIECE_BYTES = 256 << 10;

	/** Returns the logs of the cluster, by their names. */
	Map<String, SharedLog> logs();

	/**
	 * Begins a log at its {@linkplain Anchor#origin origin}. It can be written, but no
	 * instance finds it before it is {@linkplain #register registered}.
	 * @param log random ID of the log, from 1 to 2^62
	 */
	void begin(long log);

	/**
	 * Makes logs that have begun part of the cluster: all, or none if a name is taken.
	 * @param logs the logs; the pieces of their snapshots must have been written
	 * @return whether they were registered
	 */
	boolean register(List<SharedLog> logs);

	/** Deletes a log with its batches and snapshots, whether it is registered or not. */
	void delete(long log);

	/**
	 * Closes all logs of the cluster for appends, or opens them again.
	 * @param destination where the data are now, for operators, or {@code null} to open
	 */
	void markMoved(@Nullable String destination);

	/** Gives all logs of the cluster at least this format level. */
	void raiseFormatLevel(int level);

	/**
	 * Returns the limit of entries, which may change with the connection. It is at least
	 * {@link #PIECE_BYTES}. Takes no query while the connection is open.
	 */
	EntryLimit entryLimit();

	/**
	 * Tries to store batches durably, at most one for each log. A batch gets the lowest
	 * free position that no other append is writing, at most {@value Anchor#WINDOW} after
	 * the first gap. It is dropped if it finds none, if the storage does not have its
	 * anchor, or if the log has moved. Only {@link #read} shows what was stored.
	 */
	void append(List<Append> batches);

	/**
	 * Appends and then reads, in one round trip if the storage can. The pages have the
	 * batches that were stored, but may lack those that others committed meanwhile.
	 */
	default List<Page> appendAndRead(List<Append> batches, List<Anchor> anchors) {
		append(batches);
		return read(anchors);
	}

	/**
	 * Reads several logs, all at one moment between the call and its return.
	 * @return a page for each anchor, in their order
	 */
	List<Page> read(List<Anchor> anchors);

	/** Returns whether anything was written to a log. */
	default boolean isUsed(SharedLog log) {
		return log.snapshot() != null || read(List.of(Anchor.origin(log.id()))).get(0).batches().size() > 1;
	}

	/**
	 * Stores a piece of a snapshot that is not published yet. May be repeated.
	 * @param offset a multiple of {@link #PIECE_BYTES}
	 * @param data {@link #PIECE_BYTES} bytes, or fewer in the last piece
	 */
	void writePiece(SharedSnapshot snapshot, long offset, Payload data);

	/** Returns a piece of a snapshot, or {@code null} if it was deleted. */
	@Nullable Payload readPiece(SharedSnapshot snapshot, long offset);

	/**
	 * Makes a snapshot the start of its log, if the storage has all its pieces, its
	 * anchor and the batch in which it ends, and no snapshot at the same or a later
	 * position.
	 */
	void publish(SharedSnapshot snapshot);

	/**
	 * Deletes some of the batches before the anchor of the published snapshot, the oldest
	 * first, and the snapshots that can't be published any more.
	 * @return whether there may be more to delete
	 */
	boolean sweep(long log);

	/**
	 * Records that an instance runs.
	 * @param name name for operators, such as that of the host
	 * @param facts what the others should know about it
	 */
	void renew(NodeId instance, String name, Map<String, String> facts);

	/** Returns the instances that were not removed, the oldest first. */
	List<Instance> instances();

	/** Removes an instance. */
	void remove(NodeId instance);

	/**
	 * Returns the table of a log's workflows, on this connection, if there can be one.
	 */
	default Optional<WorkflowTable> workflows(long log) {
		return Optional.empty();
	}

	/** Creates the attendance of an instance that has this connection. */
	default Attendance attendance(NodeId self, Attendance.Line line) {
		return Attendance.NONE;
	}

	/** Creates the announcements of an instance that has this connection. */
	default Announcements announcements(NodeId self) {
		return Announcements.NONE;
	}

	/** Releases the connection. */
	@Override
	void close();

	/**
	 * A batch that has no position yet.
	 *
	 * @param after what the writer has read
	 * @param mark random number from 1 to {@link Anchor#MAX_MARK}, drawn for each attempt
	 * @param entries entries; none to fill a gap
	 */
	record Append(Anchor after, long mark, List<Entry> entries) {

		public Append {
			entries = List.copyOf(entries);
		}

	}

}
