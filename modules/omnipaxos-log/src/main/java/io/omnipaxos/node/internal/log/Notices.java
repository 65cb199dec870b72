package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.TakeOver;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;

/**
 * Passes the notices of the protocol to the parts of a replica, which may run callbacks.
 * For the log's thread.
 */
record Notices(NodeId self, OmniPaxos core, ReplicaView view, ReplicaCounters counters, ReplicaEvents events,
		Appends appends, Compactions compactions, Reads reads) {

	/** Publishes the new state before listeners are notified of it. */
	void handle(Notice notice) {
		if (notice instanceof Notice.Decided decided) {
			this.counters.decided(decided.entries());
			this.view.publishDecided(decided.from() + decided.entries().size(), this.core.lineage());
			if (decided.entries().get(decided.entries().size() - 1) instanceof Entry.StopSign) {
				// Callers that are answered now may ask immediately whether the log has
				// ended.
				this.view.publish(this.core.status(), this.core.logId());
			}
		}
		else if (notice instanceof Notice.LeaderChanged change) {
			this.counters.leaderChanged();
			this.view.publish(this.core.status(), this.core.logId());
			TakeOver reason = this.core.tookOver();
			if (reason != null && this.self.equals(change.leader())) {
				this.events.tookOver(change.ballot(), reason);
			}
		}
		else if (notice instanceof Notice.Stopped) {
			this.view.publish(this.core.status(), this.core.logId());
		}
		else if (notice instanceof Notice.MembersChanged change) {
			this.view.publish(change);
			this.view.publish(this.core.status(), this.core.logId());
		}
		this.events.tell(notice);
		this.appends.answer(notice);
		this.compactions.answer(notice);
		this.reads.answer(notice);
	}

}
