package io.omnipaxos.core.internal.dispatch;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replica.PeerStates;
import io.omnipaxos.core.internal.replication.Leading;
import io.omnipaxos.core.internal.replication.SequencePaxos;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;

/**
 * Prevents nodes that hold different logs from exchanging entries, for example because a
 * storage was used in another cluster. An empty log is compatible with all others.
 * <p>
 * Logs of the first version lose their identity when their first entry is compacted. Such
 * a log takes over the identity from any node that is in sync with this one and has it.
 * If there is none, the leader creates one, but only while all nodes are in sync with it
 * and report that they have none. So there are never two identities.
 */
public final class SameLog {

	private final LocalReplica local;

	private final PeerStates peers;

	private final SequencePaxos sequencePaxos;

	public SameLog(LocalReplica local, PeerStates peers, SequencePaxos sequencePaxos) {
		this.local = local;
		this.peers = peers;
		this.sequencePaxos = sequencePaxos;
	}

	/** Whether the sender of a message may hold the same log as this node. */
	public boolean isMeant(Envelope envelope) {
		boolean other = Lineage.differ(envelope.log(), this.local.log().lineage().log());
		boolean news = this.peers.holds(envelope.from(), envelope.log(), other);
		if (news && other) {
			this.local.outbox()
				.notify(new Notice.MessageRefused(envelope.from(), envelope.message().getClass().getSimpleName(),
						Notice.MessageRefused.ANOTHER_LOG));
		}
		return !other;
	}

	/** Whether the sender holds another log than a majority that includes this node. */
	boolean isStrange(Envelope envelope) {
		long own = this.local.log().identity();
		int majority = this.local.cluster().nodes().size() / 2 + 1;
		return Lineage.differ(envelope.log(), own) && this.local.cluster().nodes().contains(this.local.self())
				&& 1 + this.peers.holding(own) >= majority;
	}

	/**
	 * Takes over the identity of the log from an accepted message, if its sender knows
	 * it.
	 */
	public void learnFrom(Envelope envelope) {
		ReplicaLog log = this.local.log();
		if (log.isUnnamed() && Lineage.isIdentity(envelope.log()) && this.sequencePaxos.isInStep(envelope.from())) {
			log.name(envelope.log());
		}
	}

	public void tick() {
		ReplicaLog log = this.local.log();
		if (log.isUnnamed() && this.sequencePaxos.role() instanceof Leading && this.peers.holdUnnamed()
				&& this.local.peers().stream().allMatch(this.sequencePaxos::isInStep)) {
			log.name(Lineage.identityOf(log.sessions()));
		}
	}

}
