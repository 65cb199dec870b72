package io.omnipaxos.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A log that is the same on every node of the cluster. This is the view of one node.
 * <p>
 * All methods may be called from any thread. Those that return a future never block. The
 * future completes on the log's own thread, unless the request is refused at once. A
 * callback blocks the log, so one that waits must switch to another thread: if it waits
 * for the same log, it blocks permanently. Those that return entries read from the
 * storage in the caller's thread; they throw {@link ReplicaStoppedException} while this
 * node's replica is not running, {@link IllegalArgumentException} if the codec can't
 * decode an entry, and {@link io.omnipaxos.core.storage.StorageException} if the storage
 * can't read it.
 *
 * @param <T> type of the entries
 */
public interface ReplicatedLog<T> {

	/** Returns the name of the log, the same on every node. */
	String name();

	/** Returns the name of the log's cluster. */
	String clusterName();

	/**
	 * Appends an entry and completes once the cluster has decided it.
	 * <p>
	 * The entry is decided exactly once, and after every entry that was appended before
	 * it on this node. <b>If the caller stops waiting</b>, for example because of a
	 * timeout, the entry may still be decided later.
	 * <p>
	 * Source: {@code OmniPaxos::append} of the Rust library, which guarantees neither.
	 * @param entry entry to append
	 * @return future of the entry's position. Fails with {@link OverloadedException},
	 * {@link LogSealedException} or {@link ReplicaStoppedException} if the entry was
	 * certainly not appended, and with {@link OutcomeUnknownException} if this is not
	 * known, usually because this node stopped first
	 * @throws IllegalArgumentException if the codec can't encode the entry, or it exceeds
	 * the limit
	 */
	CompletableFuture<Appended> append(T entry);

	/**
	 * Appends entries as consecutive proposals of this node. Either all are proposed or
	 * none. Entries of other nodes may be decided between them.
	 * @param entries entries to append
	 * @return future of their positions, in their order. Fails like {@link #append}, and
	 * with {@link PartlyAppendedException} if the configuration has ended after the first
	 * of them
	 * @throws IllegalArgumentException as for {@link #append}, or if their total size
	 * exceeds the limit of pending entries
	 */
	CompletableFuture<List<Appended>> appendAll(List<T> entries);

	/**
	 * Proposes to end this configuration and names the next. Nothing is decided after
	 * that until nodes are started in the next configuration, where the log continues.
	 * @param next configuration that follows; its id must be higher
	 * @param metadata data to decide together with it
	 * @return future of the stop-sign's position. Fails like {@link #append}, and with
	 * {@link IllegalArgumentException} if the configuration can't follow this one or the
	 * metadata is larger than the limit
	 */
	CompletableFuture<Appended> reconfigure(ClusterConfig next, byte[] metadata);

	/**
	 * Reads the entry at an index.
	 * @return the element there, or nothing if the log is shorter
	 */
	Optional<LogEntry<T>> read(long index);

	/**
	 * Reads the entries {@code [from, to)}, all of them into memory. Compacted entries
	 * are returned first, as one element, or as two if a trimmed part is followed by a
	 * snapshot.
	 * @return entries, or nothing if the range is not within the log
	 */
	Optional<List<LogEntry<T>>> read(long from, long to);

	/**
	 * Reads the entries {@code [from, to)} up to a size limit, so that a log of any size
	 * can be read in pieces. The entry that exceeds the limit is the last one returned.
	 * @param maxBytes size of the stored entries; snapshots are not counted
	 * @return entries, or nothing if the range is not within the log
	 */
	Optional<List<LogEntry<T>>> read(long from, long to, long maxBytes);

	/**
	 * Reads all decided entries from an index on.
	 * @return entries, or nothing if the index is beyond the decided prefix
	 */
	Optional<List<LogEntry<T>>> readDecidedSuffix(long from);

	/**
	 * Returns the indexes of this node's log in its storage: the range that can be read.
	 */
	LogIndexes indexes();

	/**
	 * Completes with an index below which all appends are that completed on any node
	 * before this call. This node has decided that many entries by then. Requires one
	 * exchange between the leader and its followers, which concurrent barriers share, and
	 * no entry.
	 * @return future of the index; fails with {@link ReplicaStoppedException}, or with
	 * {@link OverloadedException} if too many are waiting
	 */
	CompletableFuture<Long> readBarrier();

	/**
	 * Completes once this node has decided at least {@code length} entries.
	 * @param length the index that a write returned, plus one, to read that write
	 * @return future of the decided index. Fails with {@link LogSealedException} if the
	 * log has ended before, with {@link ReplicaStoppedException}, or with
	 * {@link OverloadedException} if too many are waiting
	 */
	CompletableFuture<Long> awaitDecided(long length);

	/**
	 * Passes the entries that are decided from an index on to a listener, in order and on
	 * a separate thread. May be called before the node is started.
	 * <p>
	 * Each entry is passed once, if this node still has it. Entries that it has replaced
	 * by a snapshot, or received as one from its peers, arrive as a
	 * {@link LogEntry.Snapshotted}, and trimmed ones as a {@link LogEntry.Trimmed}. Both
	 * a new listener and a slow one may receive these.
	 * <p>
	 * If this node can't read an entry because a newer version of the application has
	 * written it, the subscription waits for the upgrade. If the listener throws an
	 * exception, the subscription ends.
	 * <p>
	 * A listener that the application's start lets follow from index 0 may be
	 * {@linkplain FollowOptions#asState() the node's state}. An index does not name its
	 * log, so a listener that continues after a restart should
	 * {@linkplain #watch(String, Watcher) watch from a position}.
	 * @param from first index
	 * @param listener listener
	 * @return subscription, which has to be closed when it is no longer needed
	 */
	Subscription follow(long from, LogListener<T> listener);

	/**
	 * Same as above, with options: for example, entries can be passed again after an
	 * exception of the listener.
	 * @param from first index
	 * @param listener listener
	 * @param options options
	 * @return subscription, which has to be closed when it is no longer needed
	 */
	Subscription follow(long from, LogListener<T> listener, FollowOptions options);

	/**
	 * Passes the entries after a position to a watcher, as {@link #follow} does for an
	 * index. May be called before the node is started.
	 * <p>
	 * If the position is not in the history of this log, the watcher receives nothing,
	 * and the subscription and its futures fail with {@link UnknownPositionException}. So
	 * {@code reached(0)} completes once the position is accepted. A node that has not
	 * reached the position asks the others first.
	 * <p>
	 * A watch only has a thread while it has something to do. It runs
	 * {@linkplain FollowOptions#inBackground() in the background}.
	 * @param position text that a watcher of this log has received, on any node;
	 * {@code null} or an empty text for the start of the log
	 * @param watcher watcher
	 * @return subscription, which has to be closed when it is no longer needed
	 * @throws IllegalArgumentException if the text is no position
	 */
	default Subscription watch(@Nullable String position, Watcher<T> watcher) {
		return watch(position, watcher, FollowOptions.DEFAULT);
	}

	/** Same as {@link #watch(String, Watcher)}, with options. */
	Subscription watch(@Nullable String position, Watcher<T> watcher, FollowOptions options);

	/**
	 * Returns the position from which a {@linkplain #watch(String, Watcher) watch} begins
	 * at an index. Reads from the storage, in the caller's thread.
	 * @param index index of the first entry wanted, such as the result of a
	 * {@link #readBarrier()} for the entries from now on
	 * @return position. If the entry at the index is compacted, nodes that still have it
	 * refuse the position
	 * @throws IllegalArgumentException if this node has not decided so many entries
	 */
	String position(long index);

	/**
	 * Returns the status of each subscription on this node, including those that have
	 * failed, until they are closed. Of the watches with one name, only the slowest is
	 * included.
	 */
	List<SubscriptionStatus> subscriptions();

	/**
	 * Pauses a listener on this node after its current call. A restart of the node
	 * resumes it. The effect of a replicated state is paused on all nodes until any node
	 * resumes it, even if nodes restart.
	 * @param subscription name in {@link #subscriptions()}
	 * @return whether there is such a listener, and it can be paused
	 */
	boolean pause(String subscription);

	/**
	 * Resumes a listener that was {@linkplain #pause paused}, or that has failed after
	 * its last {@linkplain FollowOptions#attempts attempt}.
	 * @return whether there is such a listener
	 */
	boolean resume(String subscription);

	/**
	 * Drops the entries below {@code index} on every node. Only works at the leader, and
	 * only for entries that every node has durably decided, which may take a resend
	 * timeout longer than deciding them. A node that does not receive the request drops
	 * them at the next trim. A node that is sending its snapshot to another one waits, as
	 * in {@link #snapshot}.
	 * <p>
	 * <b>The data is deleted permanently, including a snapshot of earlier entries.</b> A
	 * listener that starts below the index, as after a restart, receives a
	 * {@link LogEntry.Trimmed} instead, and no new or emptied node can catch up. To
	 * shorten the log and keep its data, take a {@link #snapshot} instead.
	 * @return future that completes when this node has dropped them; fails with
	 * {@link IllegalStateException} if the log belongs to a replicated state or nodes
	 * join it automatically, with {@link io.omnipaxos.core.CompactionException}, or with
	 * {@link ReplicaStoppedException} if this node stopped first; then they may have been
	 * dropped or not
	 */
	CompletableFuture<Void> trim(long index);

	/**
	 * Drops all entries that every node has durably decided, like {@link #trim(long)}.
	 */
	CompletableFuture<Void> trim();

	/**
	 * Replaces the decided entries below {@code index} by a snapshot. Only works for
	 * entries that this node has durably decided, which may take a resend timeout longer
	 * than deciding them.
	 * <p>
	 * A node that is sending its previous snapshot to another one waits until that has
	 * received it and the following entries, or has made no progress for three resend
	 * timeouts. It does not wait for transfers that start after this call.
	 * <p>
	 * The entries that a log {@linkplain OmniPaxosNode.Builder#retain retains} are left
	 * out of every snapshot.
	 * @param localOnly whether only this node takes a snapshot
	 * @return future that completes when this node has taken it; fails with
	 * {@link io.omnipaxos.core.CompactionException}, with {@link ReplicaStoppedException}
	 * if this node stopped first, so that it may have been taken or not, and with the
	 * exception of the snapshotter
	 */
	CompletableFuture<Void> snapshot(long index, boolean localOnly);

	/**
	 * Replaces the entries that this node has stored as decided by a snapshot. The last
	 * ones that it has learned of may stay in the log.
	 */
	CompletableFuture<Void> snapshot(boolean localOnly);

	/** Returns the leader that this node knows. */
	Optional<NodeId> leader();

	/**
	 * Returns whether this node is the leader and is connected to enough other nodes to
	 * have entries decided. Use it for work that one node should do, such as a scheduled
	 * report. It is not a lock: two nodes may return {@code true} for a moment, and no
	 * node during an election.
	 */
	default boolean isLeader() {
		ReplicaStatus status = status();
		return status.role() == Role.LEADING && status.connectivity().leader();
	}

	/** Tries to make this node the leader. May fail if other nodes try, too. */
	void tryBecomeLeader();

	/**
	 * Changes the priority of this node in elections, which starts an election if it
	 * matters.
	 */
	void setPriority(int priority);

	/**
	 * Tells the log that a connection to a peer is restored. A node calls this
	 * automatically.
	 */
	void reconnected(NodeId peer);

	/**
	 * Returns a consistent status of this node's replica, at most one tick old. While the
	 * log's thread is blocked, the status shows no connected peers.
	 */
	ReplicaStatus status();

}
