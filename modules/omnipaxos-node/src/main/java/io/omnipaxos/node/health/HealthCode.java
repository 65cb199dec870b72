package io.omnipaxos.node.health;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.internal.shared.HistoryLostException;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.StateStatus.Warning;

/**
 * What is the matter with a log on a node. Later releases may add codes anywhere, and
 * remove none.
 */
public enum HealthCode {

	/** The node has not started. Its web server may already answer. */
	NOT_STARTED(Status.DOWN, "This node has not started yet"),

	/** The log has stopped on this node, as its storage has failed. */
	STORAGE_FAILED(Status.DOWN, "The storage has failed: %s"),

	/** The log has stopped on this node after an unexpected error. */
	LOG_FAILED(Status.DOWN, "This node has stopped the log after an unexpected error: %s"),

	/** The log has stopped on this node, as another has continued alone with less. */
	LOG_DIVERGED(Status.DOWN, "%s"),

	/** The disk or database does not answer. */
	STORAGE_STALLED(Status.DOWN, "The storage has not completed a write for %s ms"),

	/** The database in which all instances share their logs can't be used. */
	DATABASE_UNAVAILABLE(Status.DOWN, "%s"),

	/** That database no longer has entries that this instance has read. */
	HISTORY_LOST(Status.DOWN, "%s"),

	/** Writes wait until the log is compacted. */
	STORAGE_FULL(Status.DOWN, "The storage has no room for more entries"),

	/** A callback or listener blocks the log's thread. */
	THREAD_BLOCKED(Status.DOWN, "The thread of this log has been blocked for %s ms"),

	/** The node reaches no majority. */
	NO_QUORUM(Status.DOWN, "This node can't reach a majority of the nodes"),

	/** A new cluster waits for all of its first nodes. */
	NEW_CLUSTER(Status.DOWN, "A new cluster starts once all of its nodes are reachable, and %s can't be reached"),

	/** The node reaches a majority, but no leader. */
	NO_LEADER(Status.DOWN, "This node has no healthy leader"),

	/** The node is a leader that can't decide. */
	NO_WRITE_QUORUM(Status.DOWN, "This node is the leader, but reaches too few nodes to decide anything"),

	/** The node prepares to lead. */
	BECOMING_LEADER(Status.DOWN, "This node is becoming the leader"),

	/**
	 * The node fetches entries that others have decided, or its listeners replay them.
	 */
	CATCHING_UP(Status.DOWN, "This node is catching up"),

	/** The node can't catch up. */
	ENTRIES_MISSING(Status.DOWN, "The other nodes have already trimmed entries that this node needs"),

	/** The end of the previous configuration is not known. */
	CONFIGURATION_UNKNOWN(Status.DOWN, "No reachable node knows how the configuration before %s ended"),

	/** The storage is that of another cluster. */
	WRONG_STORAGE(Status.DOWN, "The storage of this node has another log than %s"),

	/** The storage was lost when a configuration ended. */
	STORAGE_REPLACED(Status.DOWN, "This node does not have the storage that it needs to start configuration %s"),

	/** The node refuses writes, as there is another cluster of its name. */
	SECOND_CLUSTER(Status.DOWN, "%s"),

	/**
	 * The node takes no writes, as the data of an earlier cluster or release is missing.
	 */
	EMPTY_START(Status.DOWN, "%s"),

	/** The node refuses writes, as a cluster elsewhere has filled the tables it uses. */
	POSITION_TAKEN(Status.DOWN, "%s"),

	/** A replicated state has not applied its log yet. */
	STATE_LOADING(Status.DOWN, "The replicated state is loading: %s of %s entries are applied"),

	/** A replicated state differs from that of the majority. */
	STATE_DIVERGED(Status.DOWN, "%s"),

	/** A replicated state is rebuilt after an error. */
	STATE_RECOVERING(Status.DOWN, "%s"),

	/** A replicated state, or a listener that is the node's state, needs an operator. */
	STATE_FAILED(Status.DOWN, "%s"),

	/** A replicated state or a listener waits at an entry of a newer version. */
	UPGRADE_NEEDED(Status.DOWN, "%s"),

	/** Another process uses the tables that a projection names. */
	TABLES_SHARED(Status.DOWN, "%s"),

	/** The tables of a projection differ from those of a majority. */
	TABLES_DIVERGED(Status.DOWN, "%s"),

	/** The tables of a projection have to be built again, which fails. */
	REBUILD_FAILED(Status.DOWN, "%s"),

	/** The tables of a projection catch up after the start, or are being built again. */
	TABLES_LOADING(Status.DOWN, "%s"),

	/** The node can't pass on damaged entries, but keeps serving and voting. */
	STORAGE_DAMAGED(Status.UP, "%s"),

	/** Tables differ between nodes, and this node keeps serving. */
	TABLES_DIFFER(Status.UP, "%s"),

	/** The tables of a projection can't be read for a comparison. */
	TABLES_UNREADABLE(Status.UP, "%s"),

	/** Snapshots fail, so the log keeps growing. */
	SNAPSHOT_FAILED(Status.UP, "%s"),

	/** The replicated states take most of the heap that they may have. */
	MEMORY_LOW(Status.UP, "%s"),

	/** Workflows can't leave the heap, because their table takes no writes. */
	WORKFLOW_TABLE_BLOCKED(Status.UP,
			"The table omnipaxos_workflow can't be written, so no workflow leaves the heap. A lock may block it"),

	/** An effect is so far behind that commands will be refused. */
	EFFECT_BEHIND(Status.UP, "%s"),

	/** The database or the voters have lost writes during the last day. */
	WRITES_LOST(Status.UP, "%s"),

	/** The clock of a node is wrong, or was. */
	CLOCK_OFF(Status.UP, "%s"),

	/** The node follows the log without a vote. */
	NO_VOTE(Status.UP, "This node has no vote in %s"),

	/** The node is a member, but has lost its storage. */
	VOTE_LOST(Status.UP, "This node has lost its storage, and has no vote in %s until you add it"),

	/** The log waits until an upgrade has brought it to the other nodes. */
	NEW_LOG(Status.UP, "The log is new, and starts once %s have it");

	private final Status status;

	private final String text;

	HealthCode(Status status, String text) {
		this.status = status;
		this.text = text;
	}

	/** Returns the code of what has stopped a log. */
	public static HealthCode of(Throwable failure) {
		if (failure instanceof HistoryLostException) {
			return HISTORY_LOST;
		}
		if (failure instanceof LogDivergedException) {
			return LOG_DIVERGED;
		}
		return (failure instanceof StorageException) ? STORAGE_FAILED : LOG_FAILED;
	}

	/** Returns the code of a state that can't be used, or {@code null} if it can. */
	public static @Nullable HealthCode of(Condition condition) {
		return switch (condition) {
			case RUNNING -> null;
			case DIVERGED -> STATE_DIVERGED;
			case RECOVERING -> STATE_RECOVERING;
			case WAITING_FOR_UPGRADE -> UPGRADE_NEEDED;
			case FAILED -> STATE_FAILED;
		};
	}

	static HealthCode of(Warning warning) {
		return switch (warning) {
			case SNAPSHOT_FAILED -> SNAPSHOT_FAILED;
			case EFFECT_BEHIND -> EFFECT_BEHIND;
			case CLOCK_OFF -> CLOCK_OFF;
		};
	}

	HealthReason with(@Nullable Object... details) {
		return new HealthReason(this, this.text.formatted(details));
	}

	/** Returns whether the node should get no requests, or only needs attention. */
	public boolean isDown() {
		return this.status == Status.DOWN;
	}

	/** Returns the code as users see it, such as {@code no-quorum}. */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private enum Status {

		DOWN, UP

	}

}
