package io.omnipaxos.core.internal.replication;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.FollowerBarrierRequest;
import io.omnipaxos.core.message.ReadMessage.ReadAck;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;

/**
 * Behaviour of a node in the ballot that it has promised. Each new ballot gets a new
 * object. Messages for which the role has no method, or that belong to another ballot,
 * are ignored.
 */
public sealed interface RoleState permits Following, Preparing, Leading, Learning {

	Role role();

	/** Returns the ballot that this node leads or follows, or {@link Ballot#NONE}. */
	Ballot ballot();

	/** Returns the owner of the ballot, or {@link NodeId#NONE}. */
	default NodeId leader() {
		return ballot().pid();
	}

	default void onPromise(NodeId from, Promise promise) {
	}

	default void onUndecidedPiece(NodeId from, UndecidedPiece piece) {
	}

	default void onAccepted(NodeId from, Accepted accepted) {
	}

	default void onPropose(NodeId from, Propose propose) {
	}

	default void onBarrierRequest(NodeId from, BarrierRequest request) {
	}

	default void onFollowerBarrierRequest(NodeId from, FollowerBarrierRequest request) {
	}

	default void onReadAck(NodeId from, ReadAck ack) {
	}

	/** Handles that everything accepted before the last write is durable. */
	default void written() {
	}

	/**
	 * Forwards this node's appends and reads to the leader, if there is one and this node
	 * is in sync with it.
	 */
	default void serve(Proposals proposals, ReadBarriers barriers) {
		if (role() == Role.FOLLOWING) {
			proposals.forwardTo(leader());
			barriers.forwardTo(leader(), this::messageFor);
		}
	}

	/** Returns the message with which this node asks the leader for a barrier. */
	default ReadMessage messageFor(BarrierRequest request) {
		return request;
	}

	/** Serves appends and reads as far as that does not change the log. */
	default void serveDuringWrite(Proposals proposals, ReadBarriers barriers) {
		serve(proposals, barriers);
	}

	/** Creates messages from everything that was collected since the last drain. */
	default void flush() {
	}

	/** Sends what should no longer wait to be combined with another message. */
	default void announce() {
	}

	/**
	 * Tells all nodes that the configuration has ended, before this node enters the next
	 * one.
	 */
	default void leave() {
	}

	/** Whether {@link #announce()} has something to send. */
	default boolean hasToAnnounce() {
		return false;
	}

	/** Handles a tick. */
	default void tick() {
	}

	/** Handles a resend timeout: unanswered messages count as lost. */
	default void resend() {
	}

	/**
	 * Handles a restored connection. Messages in flight are lost, and the peer may have
	 * restarted.
	 */
	default void reconnected(NodeId peer) {
	}

	/** Handles a learner that is new or has restarted. */
	default void onLearner(NodeId learner) {
	}

	/** Handles that this node has fetched all entries that it lacked. */
	default void caughtUp() {
	}

}
