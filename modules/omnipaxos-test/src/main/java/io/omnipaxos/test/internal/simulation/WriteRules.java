package io.omnipaxos.test.internal.simulation;

import java.util.Collection;
import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.test.internal.rules.Durability;

/**
 * Checks all writes. It also updates the {@link ChosenLog}: an entry is chosen when a
 * write quorum has it in one ballot, even if no node knows this yet.
 */
final class WriteRules {

	private final ChosenLog chosen;

	private final Collection<DiskLedger> ledgers;

	private final Votes votes;

	WriteRules(ClusterConfig cluster, ChosenLog chosen, Collection<DiskLedger> ledgers) {
		this.chosen = chosen;
		this.ledgers = ledgers;
		this.votes = new Votes(cluster);
	}

	void wrote(DiskLedger ledger, List<StorageOp> ops) {
		LogPosition before = ledger.position();
		long changedFrom = Long.MAX_VALUE;
		for (StorageOp op : ops) {
			ledger.apply(op);
			if (op instanceof StorageOp.Append append) {
				changedFrom = Math.min(changedFrom, append.from());
			}
			else if (op instanceof StorageOp.Trim trim) {
				mustBeDecidedEverywhere(ledger, trim);
			}
		}
		ledger.mustBeALog();
		ledger.must(Durability.keeps(before, ledger.position(), ledger.isInStep(), ops),
				"what is accepted stays in its ballot", ops);
		if (ledger.isInStep()) {
			boolean sameRound = ledger.acceptedRound().equals(before.acceptedRound());
			vote(ledger, sameRound ? changedFrom : ledger.restFrom(), !sameRound);
		}
	}

	void forget(NodeId pid) {
		this.votes.forget(pid);
	}

	private void mustBeDecidedEverywhere(DiskLedger trimming, StorageOp.Trim trim) {
		for (DiskLedger other : this.ledgers) {
			trimming.must(other.decided() >= trim.index(), "only what every node has durably decided is trimmed",
					trim + " before " + other.pid());
		}
	}

	private void vote(DiskLedger ledger, long changedFrom, boolean adopted) {
		Ballot ballot = ledger.acceptedRound();
		if (adopted) {
			ledger.must(ledger.accepted() >= this.chosen.lengthBelow(ballot),
					"a log that is adopted holds everything chosen before", ballot);
		}
		long known = Math.min(ledger.accepted(), this.chosen.length());
		for (long index = Math.max(ledger.restFrom(), changedFrom); index < known; index++) {
			if (this.chosen.ballotAt(index).compareTo(ballot) <= 0) {
				this.chosen.mustHold(ledger.pid(), index, ledger.at(index));
			}
		}
		long held = this.votes.count(ledger.pid(), ballot, ledger.accepted());
		for (long index = this.chosen.length(); index < held; index++) {
			choose(index, ledger.at(index), ballot);
		}
	}

	private void choose(long index, Entry entry, Ballot ballot) {
		this.chosen.extend(entry, ballot);
		for (DiskLedger other : this.ledgers) {
			if (other.isInStep() && other.acceptedRound().equals(ballot) && other.accepted() > index
					&& other.restFrom() <= index) {
				this.chosen.mustHold(other.pid(), index, other.at(index));
			}
		}
	}

}
