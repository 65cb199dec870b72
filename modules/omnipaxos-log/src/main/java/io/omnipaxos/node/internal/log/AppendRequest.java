package io.omnipaxos.node.internal.log;

import java.util.List;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Proposes consecutive entries.
 *
 * @param contents the entries
 * @param callers for each of them, what waits for its outcome
 * @param appends those of the log
 */
record AppendRequest(List<Payload> contents, List<? extends PendingAppend> callers,
		Appends appends) implements Request {

	@Override
	public void applyTo(OmniPaxos core) {
		ProposalId first;
		try {
			first = core.append(this.contents);
		}
		catch (AppendRefusedException | IllegalArgumentException ex) {
			refused(ex);
			return;
		}
		for (int i = 0; i < this.callers.size(); i++) {
			ProposalId id = (i == 0) ? first : new ProposalId(first.pid(), first.session(), first.seq() + i);
			this.appends.proposed(id, this.callers.get(i));
		}
	}

	@Override
	public void refuse(ReplicaStoppedException reason) {
		refused(reason);
	}

	/** Passes this to the log's thread. */
	void offer() {
		this.appends.enqueue(this);
	}

	void refused(RuntimeException reason) {
		this.callers.forEach((caller) -> this.appends.refused(caller, reason));
	}

}
