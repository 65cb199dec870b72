package io.omnipaxos.core.internal.appends;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;

/**
 * Admits a proposal to a leader's log only if it is the next one of its session. So the
 * log contains no proposal twice, and those of each node in order.
 */
final class EntryAdmission {

	private final Map<NodeId, Last> last = new HashMap<>();

	/**
	 * First session in which a node may propose that has no entry in the table, or was
	 * forgotten.
	 */
	private final long firstSession;

	/** One object for all entries. */
	private final Function<NodeId, Last> unknown = this::begin;

	private final Set<NodeId> toldThisTick = new HashSet<>();

	/** Starts from the leader's whole log, including undecided entries. */
	EntryAdmission(ReplicaLog log) {
		this.firstSession = log.sessions().firstSessionOfOthers();
		log.sessions().last().forEach((id) -> lastOf(id.pid()).become(id));
		for (long index = log.decided(); index < log.accepted(); index++) {
			ProposalId id = log.recent(index).id();
			lastOf(id.pid()).become(id);
		}
	}

	private Last lastOf(NodeId proposer) {
		return this.last.computeIfAbsent(proposer, this.unknown);
	}

	private Last begin(NodeId proposer) {
		return new Last(this.firstSession);
	}

	/** Returns whether the proposal is admitted, and records it if so. */
	boolean admit(ProposalId id) {
		Last known = lastOf(id.pid());
		if (!known.isFollowedBy(id)) {
			return false;
		}
		known.become(id);
		return true;
	}

	/** Returns whether the proposal would be admitted now. */
	boolean isNext(ProposalId id) {
		return lastOf(id.pid()).isFollowedBy(id);
	}

	/**
	 * Returns whether there is a gap between the node's last admitted proposal and this
	 * one.
	 */
	boolean leavesGap(ProposalId id) {
		Last known = lastOf(id.pid());
		return id.session() != known.session || id.seq() > known.seq + 1;
	}

	/** Returns the next proposal of a node that would be admitted. */
	Expect expected(NodeId proposer) {
		Last known = lastOf(proposer);
		return new Expect(known.session, known.seq + 1);
	}

	/**
	 * Returns whether a proposer may be sent the expected number, which is limited to
	 * once per tick.
	 */
	boolean mayTell(NodeId proposer) {
		return this.toldThisTick.add(proposer);
	}

	void tick() {
		this.toldThisTick.clear();
	}

	/**
	 * The last proposal of one node, numbered zero before its first. Mutable, as it
	 * changes for every entry.
	 */
	private static final class Last {

		private long session;

		private long seq;

		Last(long session) {
			this.session = session;
		}

		void become(ProposalId id) {
			this.session = id.session();
			this.seq = id.seq();
		}

		boolean isFollowedBy(ProposalId id) {
			return (id.session() > this.session) ? id.seq() == 1
					: id.session() == this.session && id.seq() == this.seq + 1;
		}

	}

}
