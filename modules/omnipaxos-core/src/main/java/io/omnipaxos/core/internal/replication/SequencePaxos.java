package io.omnipaxos.core.internal.replication;

import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.catchup.Fetcher;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.internal.reads.ReadRounds;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.PrepareMessage.NotAccepted;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.ReadAck;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Sequence Paxos: keeps this node's promise, and the role that results from it. A leader
 * with a lower ballot than the promised one gets a refusal.
 * <p>
 * Source: section 4 of the paper and {@code SequencePaxos} of the Rust library.
 */
public final class SequencePaxos {

	private final LocalReplica local;

	private final Fetcher fetcher;

	private final Proposals proposals;

	private final ReadBarriers barriers;

	private RoleState role;

	/** Decided index of the first known leader of this configuration, or -1. */
	private long entrance = -1;

	private Notice.LeaderChanged reported;

	/**
	 * Whether enough time has passed to find a leader. Before that, a missing leader is
	 * not reported, as the previous configuration had one.
	 */
	private boolean settled;

	/**
	 * Creates the protocol state of a configuration.
	 * @param before last leader that was reported to the owner in the previous
	 * configuration
	 */
	public SequencePaxos(LocalReplica local, Fetcher fetcher, Proposals proposals, ReadBarriers barriers,
			Notice.LeaderChanged before) {
		this.reported = before;
		this.local = local;
		this.fetcher = fetcher;
		this.proposals = proposals;
		this.barriers = barriers;
		this.role = obedient();
		local.outbox().routes().clear();
	}

	private RoleState obedient() {
		return this.local.isLearner() ? new Learning(this.proposals, this.barriers)
				: new Following(this.local, this.fetcher, this.proposals);
	}

	/** Makes this node stop voting in this configuration. */
	public void becomeLearner() {
		this.local.becomeLearner();
		play(obedient());
	}

	/**
	 * Makes a leader stop leading before it decides entries without a majority. Its
	 * followers may only get those together with the fork.
	 */
	public void resign() {
		if (this.role.role().leads()) {
			play(obedient());
		}
	}

	public RoleState role() {
		return this.role;
	}

	/**
	 * Starts the Prepare phase of a ballot of this node, which is higher than the
	 * promised one.
	 */
	public void lead(Ballot ballot) {
		this.local.log().promise(ballot);
		play(new Preparing(this.local, this.fetcher, this));
	}

	/** Starts the Accept phase of the ballot that this node leads. */
	void beginAccepting(Ballot adoptedRound, Map<NodeId, LogPosition> promises) {
		Leading leading = new Leading(this.local, adoptedRound, promises, new ReadRounds(this.local, this.barriers));
		play(leading);
		this.local.learners().pids().forEach(leading::onLearner);
		this.proposals.onExpect(leading.intake().expected(this.local.self()));
		if (isFirstLeader()) {
			this.proposals.proposeNothing(leading.intake());
		}
	}

	/**
	 * Whether the log has reached this configuration without a restart, and has no entry
	 * after the stop-sign. The leader then appends an entry, whose decision proves to all
	 * nodes, including the removed ones, that this configuration works.
	 */
	private boolean isFirstLeader() {
		Lineage lineage = this.local.log().lineage();
		return lineage.isLatest(this.local.cluster()) && this.local.log().accepted() == lineage.since();
	}

	/** Promises a ballot if it is higher than the promised one. */
	public void obey(Ballot ballot) {
		if (ballot.isHigherThan(this.local.log().promise())) {
			this.local.log().promise(ballot);
			if (!(this.role instanceof Learning)) {
				play(obedient());
			}
		}
	}

	/** Handles a resend timeout: unanswered messages count as lost. */
	public void resend() {
		this.local.log().compacted().transfers().resendPeriodOver();
		this.role.resend();
		this.proposals.resend();
		this.barriers.sendAgain();
		this.fetcher.resend();
		this.local.log().forceDecided();
	}

	/** Sends the pending appends and reads again, because their route has changed. */
	public void rerouted() {
		this.proposals.sendAgain();
		this.barriers.sendAgain();
	}

	/** Asks a connected follower to take over, if this node is the leader and has one. */
	public boolean handOver(Predicate<NodeId> isConnected) {
		return this.role instanceof Leading leading && leading.handOver(isConnected);
	}

	/** Appends a stop-sign at once, if this node is the leader. */
	public void overtake(Membership next) {
		if (this.role instanceof Leading leading) {
			this.proposals.overtake(leading.intake(), next);
		}
	}

	private void play(RoleState next) {
		this.role = next;
		this.local.outbox().routes().clear();
		// Proposals are sent again once this node is in sync with the leader.
		this.barriers.sendAgain();
	}

	/** Returns the known leader, which may be this node. */
	public @Nullable NodeId leader() {
		NodeId leader = this.role.leader();
		boolean formerSelf = leader.equals(this.local.self()) && !this.role.role().leads();
		return (leader.equals(NodeId.NONE) || formerSelf) ? null : leader;
	}

	public Notice.LeaderChanged reportedLeader() {
		return this.reported;
	}

	/** Handles the end of a heartbeat round. */
	public void roundEnded() {
		this.settled = true;
	}

	/** Notifies the owner if the leader has changed since the last notice. */
	public void reportLeader() {
		NodeId leader = leader();
		if (leader == null && !this.settled) {
			return;
		}
		Ballot ballot = (leader != null) ? this.role.ballot() : this.reported.ballot();
		if (!Objects.equals(leader, this.reported.leader()) || !ballot.equals(this.reported.ballot())) {
			this.reported = new Notice.LeaderChanged(leader, ballot);
			this.local.outbox().notify(this.reported);
		}
	}

	public void onPrepare(NodeId from, Prepare prepare) {
		if (this.local.isLearner() || !isOwnBallot(from, prepare.ballot()) || !mayEnter(from, prepare.position())) {
			return;
		}
		obey(prepare.ballot());
		Following following = obeying(from, prepare.ballot());
		if (following != null) {
			following.onPrepare();
		}
	}

	/**
	 * Whether this node may promise anything in this configuration. No node votes without
	 * everything that was decided before. If this node may lack some of that, it first
	 * fetches it from the leader.
	 */
	private boolean mayEnter(NodeId leader, LogPosition position) {
		if (this.local.knowsBeginning()) {
			return true;
		}
		if (position.acceptedRound().equals(Ballot.NONE)) {
			// The leader would start a new log, although this node's settings do not say
			// that.
			return false;
		}
		if (this.entrance < 0) {
			this.entrance = position.decidedIndex();
		}
		long decided = this.local.log().decided();
		if (decided < position.decidedIndex()) {
			this.fetcher.fetchUpTo(position.decidedIndex(), leader);
		}
		// A snapshot of the first version does not say which configuration it has
		// reached.
		return decided >= this.entrance && this.local.log().ballots().hasEntered();
	}

	/**
	 * Whether this node has lost the state of a ballot that it leads. This is the case if
	 * a node is in sync with the ballot without having promised it in this session: it
	 * did so in an earlier one, whose storage is lost. The log of that ballot is then
	 * unknown, so this node must not lead it any more.
	 */
	public boolean hasForgotten(NodeId inStep, Ballot ballot) {
		if (!ballot.equals(this.local.log().promise())) {
			return false;
		}
		return this.role instanceof Preparing
				|| (this.role instanceof Leading leading && !leading.hasPromiseOf(inStep));
	}

	/** Handles the answer of the leader to proposals that this node has forwarded. */
	public void onExpect(NodeId from, Expect expect) {
		if (from.equals(leader())) {
			this.proposals.onExpect(expect);
		}
	}

	public void onBarrierAnswer(BarrierAnswer answer) {
		this.barriers.onAnswer(answer);
	}

	/** Confirms to the leader that this node still obeys it, for a linearizable read. */
	public void onReadProbe(NodeId from, ReadProbe probe) {
		if (this.local.log().promise().equals(probe.ballot()) && !this.local.isLearner()) {
			this.local.outbox().send(from, new ReadAck(probe.ballot(), probe.round()));
		}
	}

	/** Adds decided entries from another node, if they continue this log. */
	public void onDecidedPiece(NodeId from, DecidedPiece piece) {
		if (isOfThisConfiguration(piece.promise()) && this.fetcher.canTake(piece)) {
			agreeWith(piece.promise());
			caughtUpIf(this.fetcher.take(from, piece));
		}
	}

	public void onSnapshotPiece(NodeId from, SnapshotPiece piece) {
		if (isOfThisConfiguration(piece.promise()) && this.fetcher.canTake(from, piece)) {
			agreeWith(piece.promise());
			caughtUpIf(this.fetcher.take(from, piece));
		}
	}

	/**
	 * Promises what the sender of a piece has promised. So everything that a node knows
	 * to be decided was decided in a ballot that it has promised, or a lower one. If the
	 * sender has promised nothing yet, it is enough that this node does not return to a
	 * previous configuration.
	 */
	private void agreeWith(Ballot promise) {
		this.local.log().ballots().enter();
		obey(promise);
	}

	/**
	 * Whether a piece may be accepted. Before this configuration has its first leader,
	 * all decided entries are from earlier ones. A node in an earlier configuration than
	 * the sender gives up its vote there.
	 */
	private boolean isOfThisConfiguration(Ballot ballot) {
		return ballot.configurationId() >= this.local.cluster().configurationId() || ballot.equals(Ballot.NONE);
	}

	private void caughtUpIf(boolean reached) {
		if (reached) {
			this.role.caughtUp();
		}
	}

	/** Whether the sender is the owner of the ballot. */
	private boolean isOwnBallot(NodeId from, Ballot ballot) {
		return ballot.pid().equals(from) && ballot.configurationId() == this.local.cluster().configurationId();
	}

	/**
	 * Returns the role of a follower of {@code ballot}, or {@code null} if this node does
	 * not follow it. If the ballot is lower than the promised one, its owner gets a
	 * refusal.
	 */
	public @Nullable Following obeying(NodeId from, Ballot ballot) {
		if (this.local.isLearner() || !isOwnBallot(from, ballot)) {
			return null;
		}
		Ballot promise = this.local.log().promise();
		if (promise.isHigherThan(ballot)) {
			this.local.outbox().sendWhenWritten(from, () -> refusalOf(ballot));
			return null;
		}
		return (promise.equals(ballot) && this.role instanceof Following following) ? following : null;
	}

	/**
	 * A node that has left this configuration meanwhile refuses nothing, because a
	 * message of this configuration must not name a ballot of a later one.
	 */
	private @Nullable NotAccepted refusalOf(Ballot ballot) {
		return this.local.log().ballots().isLeft() ? null
				: new NotAccepted(ballot, this.local.log().durable().promise());
	}

	/** Whether the sender is a leader that may have this node trim its log. */
	public boolean isLed(NodeId from, Ballot ballot) {
		return this.local.isLearner() ? isOwnBallot(from, ballot) : obeying(from, ballot) != null;
	}

	/** Whether this node and another are in sync, and one of them is the leader. */
	public boolean isInStep(NodeId other) {
		if (this.role instanceof Leading leading) {
			return leading.confirmedBy(other) >= 0;
		}
		return this.role instanceof Following following && following.role() == Role.FOLLOWING
				&& following.leader().equals(other);
	}

}
