package io.omnipaxos.storage.tool;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;

/**
 * A stopped node that continues logs without their other voters.
 *
 * @param node the node
 * @param configurationId its configuration, which no log has reached or proposed
 */
record OnlyVoter(NodeIdentity node, int configurationId) {

	Membership membership() {
		return new Membership(new ClusterConfig(this.configurationId, List.of(this.node.node()), null),
				Map.of(this.node.node(), this.node.storageId()), Map.of(), true);
	}

	/**
	 * Decides all accepted entries, as they may have been decided before, and then this
	 * configuration, in one write.
	 * @param fork record of a fork, or {@code null} if the log needs none
	 */
	void takeOver(Storage log, @Nullable ProposalId fork) {
		Membership alone = membership();
		StoredState state = log.load();
		if (alone.equals(state.lineage().latest())) {
			return;
		}
		ClusterConfig recorded = state.configuration();
		ClusterConfig first = (recorded != null) ? recorded : alone.configuration();
		SessionTable sessions = state.decidedSessions();
		Lineage lineage = state.lineage();
		long index = state.decidedIndex();
		long session = state.session() + 1;
		Entry end = new Entry.StopSign((fork != null) ? fork : new ProposalId(this.node.node(), session, 1), alone,
				Payload.EMPTY);
		List<Entry> rest = LogCheck.entries(log, index, state.acceptedIndex());
		rest.add(end);
		if (index == 0) {
			lineage = lineage.withLog(Lineage.identityOf(rest.get(0)));
		}
		for (Entry entry : rest) {
			sessions = sessions.with(entry.id());
			lineage = (entry instanceof Entry.StopSign next) ? lineage.with(next, index, first, state.promise())
					: lineage;
			index++;
		}
		log.write(List.of(new StorageOp.StartSession(session, alone.configuration()),
				new StorageOp.Append(state.acceptedIndex(), List.of(end)),
				new StorageOp.SetDecided(index, sessions, lineage)));
	}

}
