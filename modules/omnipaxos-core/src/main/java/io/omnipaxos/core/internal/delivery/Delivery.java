package io.omnipaxos.core.internal.delivery;

import java.util.List;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the owner of the replica of decided entries: in log order, each once, and only
 * after it is on this node's disk. A stop-sign that has ended the log is reported again
 * at every start. This class also detects that the log continues in another configuration
 * without a restart.
 */
public final class Delivery {

	private final LocalReplica local;

	private final Proposals proposals;

	private final ReadBarriers barriers;

	/**
	 * The entries below this index were delivered to the owner. Never exceeds the durably
	 * decided index.
	 */
	private long delivered;

	/**
	 * Snapshot that has replaced entries that were not delivered, until it is on the disk
	 * and reported itself.
	 */
	private @Nullable InstalledSnapshot installed;

	private boolean leaving;

	public Delivery(LocalReplica local, Proposals proposals, ReadBarriers barriers) {
		this.local = local;
		this.proposals = proposals;
		this.barriers = barriers;
		this.delivered = local.log().decided();
		// The owner may have crashed before it handled the previous notice.
		endConfiguration();
	}

	public long delivered() {
		return this.delivered;
	}

	public void snapshotInstalled(SnapshotId id, SessionTable sessions) {
		this.installed = new InstalledSnapshot(id, sessions);
		this.local.outbox().whenWritten(this::deliverSnapshot);
	}

	/** Delivers all entries that are durable now. */
	public void deliver() {
		ReplicaLog log = this.local.log();
		long visible = (this.installed != null) ? this.delivered : log.durablyDecided();
		if (visible > this.delivered) {
			deliverEntries(visible);
		}
		this.barriers.deliver(this.delivered);
		log.evict(this.delivered, this.local.limits().maxCachedBytes());
	}

	private void deliverSnapshot() {
		InstalledSnapshot due = this.installed;
		if (due == null) {
			return;
		}
		this.installed = null;
		this.delivered = due.id().index();
		this.local.outbox().notify(new Notice.SnapshotInstalled(due.id(), due.sessions()));
		this.proposals.covered(due.sessions());
		endConfiguration();
	}

	private void deliverEntries(long visible) {
		List<Entry> entries = this.local.log().entries(this.delivered, visible, Long.MAX_VALUE);
		for (int i = 0; i < entries.size(); i++) {
			this.proposals.decided(entries.get(i).id());
		}
		this.local.outbox().notify(new Notice.Decided(this.delivered, entries));
		this.delivered = visible;
		endConfiguration();
	}

	/**
	 * Whether the delivered entries lead to another configuration than the present one of
	 * this node.
	 */
	public boolean isLeaving() {
		return this.leaving;
	}

	/** Records that the node has entered the next configuration. */
	public void hasLeft() {
		this.leaving = false;
	}

	/** Leaves this configuration if the delivered entries lead to another. */
	public void endConfiguration() {
		ReplicaLog log = this.local.log();
		if (log.hasGoneOn()) {
			if (this.delivered >= log.lineage().since()) {
				this.leaving = true;
				log.forceDecided();
				this.barriers.leave();
			}
		}
		else {
			tellIfSealed();
		}
	}

	/**
	 * Reports a stop-sign that has ended the log. The owner may then stop this node
	 * immediately and start the next configuration, so the decided index has to be
	 * written first.
	 */
	private void tellIfSealed() {
		Entry.StopSign stopSign = this.local.log().stopSign();
		if (stopSign != null && this.delivered == this.local.log().accepted()) {
			this.local.log().forceDecided();
			this.local.outbox().notify(new Notice.Stopped(this.delivered - 1, stopSign));
			this.proposals.sealed();
			this.barriers.sealed();
		}
	}

	private record InstalledSnapshot(SnapshotId id, SessionTable sessions) {
	}

}
