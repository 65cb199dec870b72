package io.omnipaxos.node.internal.log;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.OutcomeUnknownException;
import org.jspecify.annotations.Nullable;

/**
 * This node's appends between their proposal and their answer. For the replica's thread.
 */
final class PendingAppends {

	private final NodeId self;

	private final AppendBudget budget;

	private final AppendTimer timer = new AppendTimer();

	private SessionAppends latest = new SessionAppends(0);

	/**
	 * Earlier sessions, which were replaced because their counter had gone back; nearly
	 * always none.
	 */
	private final List<SessionAppends> earlier = new ArrayList<>();

	PendingAppends(NodeId self, AppendBudget budget) {
		this.self = self;
		this.budget = budget;
	}

	AppendTimer timer() {
		return this.timer;
	}

	void add(ProposalId id, PendingAppend append) {
		if (id.session() != this.latest.session()) {
			this.earlier.add(this.latest);
			this.earlier.removeIf(SessionAppends::isEmpty);
			this.latest = new SessionAppends(id.session());
		}
		this.latest.add(id.seq(), append);
		this.timer.proposed(id);
	}

	/** Answers this node's own entries among decided ones. */
	void decided(long from, List<Entry> entries) {
		for (int i = 0; i < entries.size(); i++) {
			ProposalId id = entries.get(i).id();
			PendingAppend append = id.pid().equals(this.self) ? take(id) : null;
			if (append != null) {
				this.timer.decided(id);
				this.budget.release(append.size());
				append.decided(from + i, entries.get(i));
			}
		}
	}

	/** Answers entries that are part of a snapshot. */
	void covered(SessionTable table) {
		this.timer.forget();
		ProposalId last = table.of(this.self);
		SessionAppends session = (last != null) ? find(last.session()) : null;
		if (last != null && session != null) {
			session.takeUpTo(last.seq(), this::covered);
		}
	}

	void refused(ProposalId id) {
		failed(id, new LogSealedException(
				"A stop-sign has ended the log before this entry; append it in the next configuration"));
	}

	void unknown(ProposalId id) {
		failed(id,
				new OutcomeUnknownException(("The other nodes know a later run of this node, perhaps because"
						+ " its storage was restored from a copy. It is not known whether %s was decided")
					.formatted(id)));
	}

	void failAll(RuntimeException reason) {
		this.earlier.forEach((session) -> session.takeAll((append) -> failed(append, reason)));
		this.latest.takeAll((append) -> failed(append, reason));
	}

	private void failed(ProposalId id, RuntimeException reason) {
		this.timer.forget();
		PendingAppend append = take(id);
		if (append != null) {
			failed(append, reason);
		}
	}

	/** Makes room first: the caller that is answered may want it. */
	private void covered(PendingAppend append) {
		this.budget.release(append.size());
		append.decided(Appended.AT_UNKNOWN_INDEX.index());
	}

	private void failed(PendingAppend append, RuntimeException reason) {
		this.budget.release(append.size());
		append.failed(reason);
	}

	private @Nullable PendingAppend take(ProposalId id) {
		SessionAppends session = find(id.session());
		return (session != null) ? session.take(id.seq()) : null;
	}

	private @Nullable SessionAppends find(long session) {
		if (session == this.latest.session()) {
			return this.latest;
		}
		for (SessionAppends other : this.earlier) {
			if (other.session() == session) {
				return other;
			}
		}
		return null;
	}

}
