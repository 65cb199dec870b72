package io.omnipaxos.node.internal.log;

import java.util.concurrent.CancellationException;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.node.ReplicaStoppedException;
import org.jspecify.annotations.Nullable;

/** Proposes the stop-sign; itself the future that the caller holds. */
final class StopSignRequest extends AppendFuture implements Request {

	private final Payload metadata;

	private final Membership next;

	private final Appends appends;

	/** For the log's thread. */
	private @Nullable ProposalId proposal;

	StopSignRequest(Payload metadata, Membership next, Appends appends) {
		super(AppendBudget.sizeOf(metadata.size() + next.size()));
		this.metadata = metadata;
		this.next = next;
		this.appends = appends;
	}

	@Override
	public void applyTo(OmniPaxos core) {
		ProposalId id;
		try {
			id = this.next.goesOn() ? core.changeMembers(this.next, this.metadata)
					: core.reconfigure(this.next.configuration(), this.metadata);
		}
		catch (AppendRefusedException | IllegalArgumentException ex) {
			this.appends.refused(this, ex);
			return;
		}
		this.proposal = id;
		this.appends.proposed(id, this);
	}

	/** Takes it back if it is not decided yet. For the log's thread. */
	void withdraw(OmniPaxos core) {
		if (this.proposal != null) {
			core.withdraw(this.proposal);
		}
	}

	@Override
	public void refuse(ReplicaStoppedException reason) {
		this.appends.refused(this, reason);
	}

	@Override
	public void decided(long index, Entry entry) {
		if (entry instanceof Entry.StopSign stopSign && !stopSign.next().isSameAs(this.next.configuration())) {
			failed(new CancellationException(
					"The end of the configuration was cancelled, or another one was decided first"));
			return;
		}
		decided(index);
	}

}
