package io.omnipaxos.core.internal.replication;

import java.util.List;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.catchup.Fetcher;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.AcceptMessage.CatchUp;
import io.omnipaxos.core.message.PrepareMessage.FetchUndecided;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.message.ReadMessage;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.FollowerBarrierRequest;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;

/**
 * Role of a follower, which obeys the leader of the promised ballot. Answers are only
 * created after the write is durable, from the state on the disk.
 * <p>
 * Source: section 4 of the paper and {@code sequence_paxos/follower.rs} of the Rust
 * library.
 */
public final class Following implements RoleState {

	private final LocalReplica local;

	private final Fetcher fetcher;

	private final Proposals proposals;

	private final Ballot ballot;

	private boolean promiseDue;

	private boolean acceptedDue;

	private boolean gap;

	/**
	 * This node has confirmed the entries below this index, so they and its accepted
	 * round are on its disk.
	 */
	private long confirmed;

	/** The leader has confirmed the entries below this index. */
	private long confirmedByLeader;

	/** Highest index that this node has decided because the leader said so. */
	private long toldDecided;

	Following(LocalReplica local, Fetcher fetcher, Proposals proposals) {
		this.local = local;
		this.fetcher = fetcher;
		this.proposals = proposals;
		this.ballot = local.log().promise();
		this.toldDecided = local.log().decided();
	}

	@Override
	public Role role() {
		return (hasLeader() && this.local.log().isInStep()) ? Role.FOLLOWING : Role.SYNCING;
	}

	/**
	 * Whether another node leads the promised ballot. After a restart, the promise may be
	 * for a ballot of this node, which it does not lead any more.
	 */
	private boolean hasLeader() {
		return !leader().equals(NodeId.NONE) && !leader().equals(this.local.self());
	}

	@Override
	public Ballot ballot() {
		return this.ballot;
	}

	/**
	 * Answers with a promise. If this follower is already in sync, it reports how far it
	 * has accepted instead, because there is nothing to prepare. The Rust library ignores
	 * a repeated Prepare, which can leave a follower behind permanently.
	 */
	void onPrepare() {
		if (this.local.log().isInStep()) {
			answerAccepted();
		}
		else {
			answerPromise();
		}
	}

	public void onFetchUndecided(FetchUndecided fetch) {
		ReplicaLog log = this.local.log();
		if (!fetch.of().equals(log.position()) || fetch.from() < log.decided()) {
			onPrepare();
			return;
		}
		List<Entry> entries = log.entries(fetch.from(), log.accepted(), this.local.limits().maxPieceBytes());
		this.local.outbox()
			.sendWhenWritten(leader(),
					() -> obeysStill() ? new UndecidedPiece(this.ballot, fetch.of(), fetch.from(), entries) : null);
	}

	/**
	 * Makes this log equal to the leader's. The message answers a particular promise. If
	 * the log has changed since, the message no longer fits, and the node promises again.
	 * It then stops fetching decided entries: the leader can send them, and the log must
	 * not change after the promise.
	 */
	public void onAcceptSync(AcceptSync sync) {
		ReplicaLog log = this.local.log();
		if (log.isInStep()) {
			answerAccepted();
			return;
		}
		boolean fits = sync.of().equals(log.position()) && sync.syncIndex() >= log.decided()
				&& sync.syncIndex() <= log.accepted();
		if (!fits) {
			this.fetcher.giveUp();
			answerPromise();
			return;
		}
		log.replaceFrom(sync.syncIndex(), sync.entries());
		log.acceptRound(this.ballot);
		this.toldDecided = Math.min(sync.decidedIndex(), log.accepted());
		log.decide(this.toldDecided);
		this.proposals.sendAgain();
		answerAccepted();
	}

	public void onAcceptDecide(AcceptDecide accept) {
		ReplicaLog log = this.local.log();
		if (!log.isInStep()) {
			if (!this.fetcher.isFetching()) {
				answerPromise();
			}
			return;
		}
		if (accept.from() <= log.accepted() && undecidedFits()) {
			appendMissing(accept);
		}
		else {
			this.gap = true;
		}
		long decided = learnDecided(accept);
		boolean tellsOnlyDecided = accept.entries().isEmpty() && decided > this.toldDecided;
		this.toldDecided = Math.max(this.toldDecided, decided);
		if (!tellsOnlyDecided || this.gap || !log.hasRoom()) {
			answerAccepted();
		}
	}

	/**
	 * Decides what the leader has decided, as far as this node has it, and returns that
	 * index. This node must be in sync.
	 */
	public long learnDecided(AcceptDecide accept) {
		long decided = Math.min(accept.decidedIndex(), this.local.log().accepted());
		this.local.log().decide(decided);
		return decided;
	}

	/** Handles the vote of the leader, which only sends it if two votes decide. */
	@Override
	public void onAccepted(NodeId from, Accepted accepted) {
		if (from.equals(leader()) && accepted.ballot().equals(this.ballot)) {
			this.confirmedByLeader = Math.max(this.confirmedByLeader, accepted.acceptedIndex());
			decideWhatBothHold();
		}
	}

	/** The log is only shorter than confirmed if a faulty peer has contradicted it. */
	private void decideWhatBothHold() {
		ReplicaLog log = this.local.log();
		log.decide(Math.min(log.accepted(), Math.min(this.confirmed, this.confirmedByLeader)));
	}

	/**
	 * Through a relay, this node acts like a learner: it need not be in sync, and its
	 * request for a barrier is no vote.
	 */
	@Override
	public void serve(Proposals pending, ReadBarriers barriers) {
		if (this.local.outbox().routes().relayTo(leader()) != null) {
			pending.forwardTo(leader());
			barriers.forwardTo(leader(), (request) -> request);
		}
		else {
			RoleState.super.serve(pending, barriers);
		}
	}

	@Override
	public ReadMessage messageFor(BarrierRequest request) {
		return new FollowerBarrierRequest(this.ballot, request);
	}

	/**
	 * Whether this node has room for more undecided entries. No leader admits more of
	 * them to its log, so a message with more is treated as lost.
	 */
	private boolean undecidedFits() {
		return this.local.log().undecidedBytes() <= this.local.limits().maxMessageBytes();
	}

	private void appendMissing(AcceptDecide accept) {
		ReplicaLog log = this.local.log();
		List<Entry> entries = accept.entries();
		int known = (int) Math.min(log.accepted() - accept.from(), entries.size());
		for (int i = known; i < entries.size(); i++) {
			log.append(entries.get(i));
		}
	}

	public void onCatchUp(CatchUp order) {
		if (order.decidedIndex() <= this.local.log().decided()) {
			caughtUp();
			return;
		}
		this.fetcher.fetchUpTo(order.decidedIndex(), order.source(), leader());
	}

	@Override
	public void caughtUp() {
		if (hasLeader() && this.local.knowsBeginning()) {
			onPrepare();
		}
	}

	@Override
	public void reconnected(NodeId peer) {
		if (peer.equals(leader()) && this.local.knowsBeginning()) {
			onPrepare();
			this.proposals.sendAgain();
		}
	}

	private void answerPromise() {
		this.promiseDue = true;
		this.local.log().forceDecided();
	}

	private void answerAccepted() {
		this.acceptedDue = true;
	}

	/**
	 * Sends the leader the durable state. If the role has changed meanwhile, the new role
	 * sends its own answer.
	 */
	@Override
	public void written() {
		ReplicaLog log = this.local.log();
		if (this.promiseDue && !log.isInStep()) {
			this.local.outbox().send(leader(), new Promise(this.ballot, log.position(), this.local.isReplaced()));
		}
		if (this.acceptedDue && log.isInStep()) {
			this.local.outbox()
				.send(leader(), new Accepted(this.ballot, log.accepted(), log.durable().decided(), this.gap));
			this.confirmed = log.accepted();
			decideWhatBothHold();
		}
		this.promiseDue = false;
		this.acceptedDue = false;
		this.gap = false;
	}

	private boolean obeysStill() {
		return this.local.log().promise().equals(this.ballot);
	}

}
