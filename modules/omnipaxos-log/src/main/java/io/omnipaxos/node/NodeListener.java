package io.omnipaxos.node;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.TakeOver;
import io.omnipaxos.core.model.Ballot;

/**
 * Receives events of a node's logs. Called on the log's own thread, which a listener must
 * not block; exceptions are logged. A listener may end the process, or close the node,
 * which then stops on another thread.
 */
public interface NodeListener {

	/** The log follows another leader, or none. */
	default void leaderChanged(String log, Notice.LeaderChanged change) {
	}

	/** This node has become the leader of the log. Called before the change of leader. */
	default void tookOver(String log, Ballot ballot, TakeOver reason) {
	}

	/**
	 * The log's configuration has ended, and its nodes have to be started in the next
	 * one. Called again at every start of the node, because it may have stopped before
	 * the event was handled.
	 */
	default void configurationStopped(String log, Notice.Stopped stopped) {
	}

	/**
	 * The members of the log have changed while it keeps running. Called again at a start
	 * of the node if the members differ from its settings.
	 */
	default void membersChanged(String log, Notice.MembersChanged change) {
	}

	/** The log lacks entries that every other node has trimmed. */
	default void catchUpImpossible(String log, Notice.CatchUpImpossible lack) {
	}

	/**
	 * The log's replica has failed and stopped: its storage failed, or an invariant was
	 * violated.
	 */
	default void replicaFailed(String log, Throwable cause) {
	}

}
