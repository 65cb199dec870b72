package io.omnipaxos.core.internal.replication;

import java.util.LinkedHashMap;
import java.util.Map;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.catchup.Fetcher;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Role of a leader in the Prepare phase. It collects promises, and adopts the most
 * up-to-date log among them.
 * <p>
 * Source: section 4 of the paper and {@code sequence_paxos/leader.rs} of the Rust
 * library. There, a promise contains the entries. Here, it only contains the log
 * position, and only the log that is adopted is fetched.
 */
public final class Preparing implements RoleState {

	/**
	 * Resend timeouts without a piece of the log to adopt, after which the promise of its
	 * owner is discarded.
	 */
	private static final int PATIENCE = 2;

	/**
	 * Heartbeat rounds in which this node does not try to lead after it could not fetch a
	 * log. This is the time that the other nodes need to notice it and to elect another
	 * leader.
	 */
	private static final int ROUNDS_FOR_OTHERS = 3;

	private final LocalReplica local;

	private final Fetcher fetcher;

	private final SequencePaxos sequencePaxos;

	private final Ballot ballot;

	private final Map<NodeId, LogPosition> promises = new LinkedHashMap<>();

	/**
	 * Promises of nodes whose storage was replaced, and with it their earlier promises.
	 */
	private final Map<NodeId, LogPosition> replaced = new LinkedHashMap<>();

	private @Nullable Adoption adoption;

	private int roundsForOthers;

	Preparing(LocalReplica local, Fetcher fetcher, SequencePaxos sequencePaxos) {
		this.local = local;
		this.fetcher = fetcher;
		this.sequencePaxos = sequencePaxos;
		this.ballot = local.log().promise();
		local.peers().forEach(this::prepare);
	}

	@Override
	public Role role() {
		return Role.PREPARING;
	}

	@Override
	public Ballot ballot() {
		return this.ballot;
	}

	/**
	 * Handles the end of a heartbeat round. Returns whether this node recently failed to
	 * fetch a log that it had to adopt: the owner of that log may be a better leader. If
	 * no other node takes over, this one tries again.
	 */
	public boolean leavesTheLeadToOthers() {
		boolean leaves = this.roundsForOthers > 0;
		this.roundsForOthers = Math.max(0, this.roundsForOthers - 1);
		return leaves;
	}

	private void prepare(NodeId peer) {
		ReplicaLog log = this.local.log();
		this.local.outbox()
			.sendWhenWritten(peer,
					() -> log.promise().equals(this.ballot) ? new Prepare(this.ballot, log.position()) : null);
	}

	@Override
	public void onPromise(NodeId from, Promise promise) {
		if (!promise.ballot().equals(this.ballot)) {
			return;
		}
		(promise.replaced() ? this.replaced : this.promises).put(from, promise.position());
		forgiveIfNothingWasForgotten();
		Adoption current = this.adoption;
		if (current != null && current.source().equals(from) && !current.of().equals(promise.position())) {
			this.adoption = null;
		}
		evaluate();
	}

	/**
	 * Accepts the promises of nodes with replaced storages, if all nodes have promised
	 * and none has adopted a leader's log in this configuration. Then the lost storages
	 * can't have contained anything that matters.
	 */
	private void forgiveIfNothingWasForgotten() {
		Ballot beginning = Ballot.beginning(this.ballot.configurationId());
		boolean allAreThere = this.promises.size() + this.replaced.size() == this.local.peers().size();
		boolean noneHasBegun = !this.local.log().acceptedRound().isHigherThan(beginning) && this.promises.values()
			.stream()
			.noneMatch((position) -> position.acceptedRound().isHigherThan(beginning));
		if (!this.replaced.isEmpty() && allAreThere && noneHasBegun) {
			this.promises.putAll(this.replaced);
			this.replaced.clear();
		}
	}

	@Override
	public void onUndecidedPiece(NodeId from, UndecidedPiece piece) {
		Adoption current = this.adoption;
		if (!piece.ballot().equals(this.ballot) || current == null || !current.take(from, piece)) {
			return;
		}
		if (current.isExcessive()) {
			drop(current);
			return;
		}
		proceed(current);
	}

	@Override
	public void caughtUp() {
		if (this.adoption != null) {
			proceed(this.adoption);
		}
	}

	@Override
	public void written() {
		evaluate();
	}

	@Override
	public void resend() {
		for (NodeId peer : this.local.peers()) {
			if (!this.promises.containsKey(peer)) {
				prepare(peer);
			}
		}
		Adoption current = this.adoption;
		if (current == null) {
			return;
		}
		if (current.silence(this.fetcher.pieces()) >= PATIENCE) {
			drop(current);
		}
		else if (!current.waitsFor(this.fetcher)) {
			proceed(current);
		}
	}

	@Override
	public void reconnected(NodeId peer) {
		prepare(peer);
	}

	/**
	 * Adopts the most up-to-date log once a prepare quorum has promised. This node's own
	 * promise counts when it is on the disk, and its log is compared in its present
	 * state.
	 */
	private void evaluate() {
		ReplicaLog log = this.local.log();
		boolean durable = log.durable().promise().equals(this.ballot);
		if (!durable || this.adoption != null || this.promises.size() + 1 < this.local.prepareQuorum()) {
			return;
		}
		NodeId best = this.local.self();
		LogPosition bestPosition = log.position();
		for (Map.Entry<NodeId, LogPosition> promise : this.promises.entrySet()) {
			if (promise.getValue().isMoreUpToDateThan(bestPosition)) {
				best = promise.getKey();
				bestPosition = promise.getValue();
			}
		}
		if (bestPosition.acceptedRound().equals(Ballot.NONE) && !isNew()) {
			// A node that has not promised yet has the entries that earlier
			// configurations
			// decided.
			return;
		}
		if (best.equals(this.local.self())) {
			accept(log.acceptedRound());
		}
		else {
			this.adoption = new Adoption(this.local, this.ballot, best, bestPosition);
			proceed(this.adoption);
		}
	}

	/**
	 * Whether there is nothing to adopt. If the first configuration of the log is a later
	 * one, this is only known from the settings. So all nodes have to confirm that they
	 * have no entries.
	 */
	private boolean isNew() {
		boolean allHavePromised = this.promises.size() == this.local.peers().size();
		return this.local.isFirstConfiguration()
				&& (this.local.server().firstConfigurationId() == 1 || allHavePromised);
	}

	private void proceed(Adoption current) {
		current.proceed(this.fetcher);
		if (current.isWhole()) {
			this.adoption = null;
			current.adopt();
			accept(current.of().acceptedRound());
		}
	}

	/**
	 * Discards the promise of a node whose log could not be fetched. The other promises
	 * are evaluated again after the next write.
	 */
	private void drop(Adoption current) {
		this.adoption = null;
		this.roundsForOthers = ROUNDS_FOR_OTHERS;
		this.promises.remove(current.source());
	}

	/** Starts the Accept phase with the present log. */
	private void accept(Ballot adoptedRound) {
		ReplicaLog log = this.local.log();
		log.acceptRound(this.ballot);
		long proven = log.decided();
		for (LogPosition promised : this.promises.values()) {
			proven = Math.max(proven, promised.decidedIndex());
		}
		log.decide(Math.min(proven, log.accepted()));
		this.sequencePaxos.beginAccepting(adoptedRound, this.promises);
	}

}
