package io.omnipaxos.core.internal.replication;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.appends.EntryIntake;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.internal.reads.ReadRounds;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replication.Followers.Follower;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.AcceptMessage.HandOver;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.FollowerBarrierRequest;
import io.omnipaxos.core.message.ReadMessage.ReadAck;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;

/**
 * Role of a leader in the Accept phase. It brings the followers in sync, replicates the
 * entries in its log, and decides those that a write quorum has on its disks.
 * <p>
 * Source: section 4 of the paper and {@code sequence_paxos/leader.rs} of the Rust
 * library. There, accepts have sequence numbers. Here, they contain the index of their
 * first entry, and the leader probes for entries that a follower has not confirmed.
 */
public final class Leading implements RoleState {

	private final LocalReplica local;

	private final Ballot ballot;

	private final Followers followers;

	private final Replication replication;

	private final EntryIntake intake;

	private final ReadRounds readRounds;

	/**
	 * The entries below this index are on the leader's own disk, and have its vote.
	 */
	private long ownMatch = -1;

	/**
	 * Decided index at the last drain. A newer one may still be sent together with
	 * entries.
	 */
	private long announced;

	Leading(LocalReplica local, Ballot adoptedRound, Map<NodeId, LogPosition> promises, ReadRounds readRounds) {
		this.local = local;
		this.ballot = local.log().promise();
		this.intake = new EntryIntake(local);
		this.readRounds = readRounds;
		this.followers = new Followers(local.peers());
		this.replication = new Replication(local, adoptedRound, this.followers);
		for (Follower follower : this.followers.all()) {
			LogPosition promise = promises.get(follower.peer());
			if (promise != null) {
				follower.progress().promised(promise);
				this.replication.sync(follower.peer(), follower.progress(), promise);
			}
			local.outbox().send(follower.peer(), this.intake.expected(follower.peer()));
		}
	}

	@Override
	public Role role() {
		return Role.LEADING;
	}

	@Override
	public Ballot ballot() {
		return this.ballot;
	}

	EntryIntake intake() {
		return this.intake;
	}

	/** Returns the highest index that a node has confirmed in this ballot, or -1. */
	public long confirmedBy(NodeId peer) {
		return this.followers.matchOf(peer);
	}

	/**
	 * Whether a node has promised this ballot, which is required before it can be in
	 * sync.
	 */
	boolean hasPromiseOf(NodeId peer) {
		FollowerProgress follower = this.followers.of(peer);
		return follower != null && follower.promise() != null;
	}

	/**
	 * Returns the index that all nodes of the configuration and all connected learners
	 * have durably decided. Entries below it may be trimmed.
	 */
	public long durablyDecidedEverywhere() {
		long own = this.local.log().durable().decided();
		return this.local.learners().learntByAll(this.followers.durablyDecided(own, this.local.learners()));
	}

	/**
	 * Handles a late promise, or a repeated one because the follower's log has changed.
	 * Ignores a node that may have lost earlier promises.
	 */
	@Override
	public void onPromise(NodeId from, Promise promise) {
		FollowerProgress follower = this.followers.of(from);
		if (follower == null || promise.replaced() || !promise.ballot().equals(this.ballot)) {
			return;
		}
		this.local.log().decide(Math.min(promise.position().decidedIndex(), this.local.log().accepted()));
		follower.promised(promise.position());
		this.replication.sync(from, follower, promise.position());
	}

	@Override
	public void onAccepted(NodeId from, Accepted accepted) {
		FollowerProgress follower = this.followers.of(from);
		boolean ofThisBallot = accepted.ballot().equals(this.ballot);
		if (!ofThisBallot || follower == null || accepted.acceptedIndex() > this.local.log().accepted()) {
			return;
		}
		follower.accepted(accepted.acceptedIndex(), accepted.decidedIndex());
		if (accepted.gap()) {
			follower.missed();
		}
		decideWhatAQuorumHolds();
	}

	@Override
	public void onPropose(NodeId from, Propose propose) {
		FollowerProgress follower = this.followers.of(from);
		if (follower != null) {
			follower.proposed();
		}
		Expect expected = this.intake.take(from, propose.entries());
		if (expected != null) {
			this.local.outbox().send(from, expected);
		}
	}

	@Override
	public void onBarrierRequest(NodeId from, BarrierRequest request) {
		this.readRounds.request(from, request);
	}

	/**
	 * Needs no round if the sender and this leader are a write quorum. The sender also
	 * gets the vote with which it can decide the entries below its barrier.
	 */
	@Override
	public void onFollowerBarrierRequest(NodeId from, FollowerBarrierRequest asked) {
		if (twoDecide() && asked.ballot().equals(this.ballot)) {
			long barrier = this.readRounds.answer(from, asked.request());
			confirmTo(from, Math.min(barrier, this.ownMatch));
		}
		else {
			this.readRounds.request(from, asked.request());
		}
	}

	@Override
	public void onReadAck(NodeId from, ReadAck ack) {
		if (ack.ballot().equals(this.ballot)) {
			this.readRounds.onAck(from, ack.round());
		}
	}

	@Override
	public void written() {
		long durable = this.local.log().durable().accepted();
		if (durable != this.ownMatch) {
			this.ownMatch = durable;
			decideWhatAQuorumHolds();
			confirmToProposers();
		}
	}

	/** Saves a proposer the round trip for the decision. */
	private void confirmToProposers() {
		for (Follower follower : this.followers.all()) {
			if (follower.progress().takeProposed() && twoDecide()) {
				confirmTo(follower.peer(), this.ownMatch);
			}
		}
	}

	/**
	 * Sends a follower this leader's vote, with which it may decide before this node. One
	 * that has confirmed nothing gets none: it may hold another log under the same
	 * ballot, from before this node lost its storage. A stop-sign is left to the leader,
	 * so that it is the first to leave the configuration.
	 */
	private void confirmTo(NodeId follower, long index) {
		ReplicaLog log = this.local.log();
		if (index > log.decided() && confirmedBy(follower) >= 0 && log.stopSign() == null) {
			this.readRounds.mayBeDecided(index);
			this.local.outbox().send(follower, new Accepted(this.ballot, index, log.durable().decided(), false));
		}
	}

	private boolean twoDecide() {
		return this.local.cluster().writeQuorum() == 2;
	}

	@Override
	public void tick() {
		this.intake.tick();
		this.intake.toBeAskedAgain()
			.forEach((proposer) -> this.local.outbox().send(proposer, this.intake.expected(proposer)));
	}

	@Override
	public void serve(Proposals proposals, ReadBarriers barriers) {
		proposals.letInto(this.intake);
		serve(barriers);
	}

	/** No entries leave before the write ends, so decisions don't wait for any. */
	@Override
	public void serveDuringWrite(Proposals proposals, ReadBarriers barriers) {
		serve(barriers);
		announceAll();
	}

	private void serve(ReadBarriers barriers) {
		BarrierRequest request = barriers.nextRequest();
		if (request != null) {
			this.readRounds.request(this.local.self(), request);
		}
	}

	@Override
	public void flush() {
		this.replication.flush();
		this.readRounds.flush();
	}

	/**
	 * Sends the decided index in a separate message, but only the one from the last
	 * drain. A newer one can often be sent together with entries, because callers tend to
	 * append again as soon as their previous append is done.
	 */
	@Override
	public void announce() {
		long decided = this.local.log().decided();
		for (Follower follower : this.followers.all()) {
			if (isToBeTold(follower.progress(), this.announced)) {
				this.replication.tellDecided(follower.peer(), follower.progress());
			}
		}
		this.announced = decided;
	}

	@Override
	public void leave() {
		announceAll();
	}

	private void announceAll() {
		this.announced = this.local.log().decided();
		announce();
	}

	@Override
	public void onLearner(NodeId learner) {
		this.local.outbox().send(learner, this.intake.expected(learner));
	}

	@Override
	public boolean hasToAnnounce() {
		long decided = this.local.log().decided();
		for (Follower follower : this.followers.all()) {
			if (isToBeTold(follower.progress(), decided)) {
				return true;
			}
		}
		return false;
	}

	private static boolean isToBeTold(FollowerProgress follower, long decided) {
		return follower.isInStep() && !follower.isCatchingUp() && follower.toldDecided() < decided;
	}

	@Override
	public void resend() {
		for (Follower follower : this.followers.all()) {
			follower.progress().resendPeriodOver();
			probe(follower.peer(), follower.progress());
		}
		this.readRounds.resend();
	}

	@Override
	public void reconnected(NodeId peer) {
		FollowerProgress follower = this.followers.of(peer);
		if (follower != null) {
			follower.resendPeriodOver();
			boolean hadConfirmed = follower.hasConfirmed(this.local.log().position());
			follower.doubt();
			if (hadConfirmed) {
				prepare(peer);
			}
			else {
				probe(peer, follower);
			}
			this.local.outbox().send(peer, this.intake.expected(peer));
		}
	}

	/**
	 * Asks the most up-to-date connected follower to take over.
	 */
	boolean handOver(Predicate<NodeId> isConnected) {
		Optional<NodeId> best = this.followers.ofMost(isConnected);
		best.ifPresent((successor) -> this.local.outbox().send(successor, new HandOver(this.ballot)));
		return best.isPresent();
	}

	private void probe(NodeId peer, FollowerProgress follower) {
		LogPosition promise = follower.promise();
		if (follower.hasConfirmed(this.local.log().position())) {
			return;
		}
		if (follower.isCatchingUp()) {
			this.replication.tellToCatchUp(peer, follower);
		}
		else if (follower.isInStep()) {
			this.replication.tellDecided(peer, follower);
		}
		else if (promise != null) {
			this.replication.sync(peer, follower, promise);
		}
		if (promise == null || follower.isSilent()) {
			prepare(peer);
		}
	}

	/**
	 * Sends {@code Prepare} again. A follower that is in sync reports what it has
	 * accepted; one that has lost its storage promises.
	 */
	private void prepare(NodeId peer) {
		ReplicaLog log = this.local.log();
		this.local.outbox().sendWhenWritten(peer, () -> new Prepare(this.ballot, log.position()));
	}

	private void decideWhatAQuorumHolds() {
		this.local.log().decide(this.followers.heldBy(this.local.cluster().writeQuorum(), this.ownMatch));
	}

}
