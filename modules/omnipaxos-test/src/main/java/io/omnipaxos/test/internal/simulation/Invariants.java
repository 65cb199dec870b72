package io.omnipaxos.test.internal.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.StorageOp;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of the protocol with each write, message, notice and step. The
 * cost of a check depends on the checked data, not on the length of the log.
 * <p>
 * Agreement is checked as early as possible: an entry is chosen when a write quorum has
 * it on its disks in one ballot, before any node can know this.
 */
public final class Invariants implements Observer {

	/** Getting a status is slow, so this is only done every so many steps. */
	private static final int STEPS_PER_STATUS = 64;

	private final Map<NodeId, DiskLedger> ledgers = new HashMap<>();

	private final ClusterConfig cluster;

	private final Map<NodeId, LogIndexes> indexes = new HashMap<>();

	private final ChosenLog chosen = new ChosenLog();

	private final WriteRules writes;

	private final MessageRules messages;

	private final NoticeRules notices;

	private final BoundRules bounds;

	private final HeartbeatRules heartbeats = new HeartbeatRules();

	private long settled;

	Invariants(SimulationSettings settings) {
		this.cluster = settings.cluster();
		this.cluster.nodes().forEach((pid) -> beginLedger(pid, this.cluster));
		this.writes = new WriteRules(this.cluster, this.chosen, this.ledgers.values());
		this.messages = new MessageRules(this.chosen, this.ledgers.values());
		this.notices = new NoticeRules(this.chosen);
		this.bounds = new BoundRules(settings);
	}

	/** Returns the number of chosen entries, which are on the disks of a write quorum. */
	public long chosenEntries() {
		return this.chosen.length();
	}

	private void beginLedger(NodeId pid, ClusterConfig configuration) {
		this.ledgers.put(pid, new DiskLedger(pid, configuration, this.chosen));
	}

	/**
	 * Removes the content of a node's disk if its votes are not needed: no node obeys a
	 * previous leader, and the nodes that lack something it has accepted do not form a
	 * quorum together with it.
	 * @return whether it was removed
	 */
	boolean forget(SimulatedNode node) {
		DiskLedger lost = ledger(node);
		Collection<DiskLedger> all = this.ledgers.values();
		long covering = all.stream().filter((other) -> other != lost && other.covers(lost)).count();
		boolean dispensable = all.size() - covering < this.cluster.writeQuorum()
				&& all.stream().allMatch((other) -> other.promise().equals(lost.promise()) && other.hasTakenPart());
		if (dispensable) {
			replace(node);
		}
		return dispensable;
	}

	/** Starts again with an empty disk. */
	void replace(SimulatedNode node) {
		beginLedger(node.pid(), node.cluster());
		this.writes.forget(node.pid());
		this.messages.forget(node.pid());
	}

	/**
	 * Returns the latest configuration with these nodes that the log is known to have
	 * reached on some disk, if it is later than the node's own.
	 * @param others whether to ignore the node's own disk
	 */
	@Nullable ClusterConfig following(SimulatedNode node, boolean others) {
		long known = this.ledgers.values()
			.stream()
			.filter((ledger) -> !others || !ledger.pid().equals(node.pid()))
			.mapToLong(DiskLedger::decided)
			.max()
			.orElse(0);
		ClusterConfig latest = this.chosen.lastOf(this.cluster.nodes(), known);
		boolean follows = latest != null && latest.configurationId() > node.cluster().configurationId();
		return follows ? latest : null;
	}

	private DiskLedger ledger(SimulatedNode node) {
		DiskLedger ledger = this.ledgers.get(node.pid());
		if (ledger == null) {
			throw new IllegalArgumentException(node.pid() + " is not of this cluster");
		}
		return ledger;
	}

	@Override
	public void started(SimulatedNode node) {
		ledger(node).restart(node.cluster());
		this.indexes.remove(node.pid());
		this.heartbeats.started(node);
	}

	@Override
	public void stopped(SimulatedNode node, String why) {
		// The node may have failed to start in another configuration.
		ledger(node).belongsTo(node.cluster());
		this.notices.stopped(node);
	}

	@Override
	public void drained(SimulatedNode node, List<Envelope> batch) {
		this.bounds.drained(node, batch);
	}

	@Override
	public void sent(SimulatedNode node, Envelope envelope, Fate fate) {
		this.messages.sent(ledger(node), envelope.message());
		this.bounds.sent(node, envelope);
		this.heartbeats.sent(node, envelope);
	}

	@Override
	public void arrived(SimulatedNode node, Envelope envelope) {
		this.heartbeats.arrived(node, envelope);
	}

	@Override
	public void wrote(SimulatedNode node, List<StorageOp> ops) {
		DiskLedger ledger = ledger(node);
		this.writes.wrote(ledger, ops);
		this.bounds.undecided(ledger);
	}

	@Override
	public void noticed(SimulatedNode node, Notice notice) {
		this.notices.noticed(node, ledger(node), notice);
	}

	@Override
	public void proposed(SimulatedNode node, SimulatedAppend append) {
		ProposalId id = append.id();
		if (id != null) {
			this.chosen.proposed(append, id);
		}
	}

	@Override
	public void barrierAsked(SimulatedNode node, SimulatedBarrier barrier) {
		this.notices.barrierAsked(barrier);
	}

	@Override
	public void settled(SimulatedNode node) {
		DiskLedger ledger = ledger(node);
		LogIndexes now = node.core().indexes();
		LogIndexes before = this.indexes.put(node.pid(), now);
		ledger.must(now.decided() <= now.accepted() && now.compacted() <= now.decided(), "indexes are in order", now);
		ledger.must(now.decided() <= this.chosen.length(), "what is decided is on the disks of a write quorum", now);
		if (before != null) {
			ledger.must(now.decided() >= before.decided() && now.compacted() >= before.compacted(),
					"indexes never go back while a node lives", now);
		}
		this.heartbeats.settled(node, ledger);
		if (this.settled++ % STEPS_PER_STATUS == 0) {
			this.bounds.pending(node);
		}
	}

}
