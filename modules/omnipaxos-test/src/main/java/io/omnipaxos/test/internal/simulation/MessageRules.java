package io.omnipaxos.test.internal.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.AcceptMessage.CatchUp;
import io.omnipaxos.core.message.AcceptMessage.HandOver;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage.TrimLog;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.FetchUndecided;
import io.omnipaxos.core.message.PrepareMessage.NotAccepted;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.rules.Durability;

/**
 * Checks each message when it is sent: its content must be on the sender's disk, no other
 * node may lead in its ballot, and entries that it reports as decided must be chosen.
 */
final class MessageRules {

	private final Map<Ballot, Long> livesOfLeaders = new HashMap<>();

	/** Nodes that have lost their storage. */
	private final Set<NodeId> forgetful = new HashSet<>();

	private final ChosenLog chosen;

	private final Collection<DiskLedger> ledgers;

	MessageRules(ChosenLog chosen, Collection<DiskLedger> ledgers) {
		this.chosen = chosen;
		this.ledgers = ledgers;
	}

	void forget(NodeId pid) {
		this.forgetful.add(pid);
	}

	void sent(DiskLedger sender, Message message) {
		if (message instanceof HeartbeatReply reply) {
			claims(sender, reply.decidedIndex(), message);
		}
		else if (message instanceof Accepted accepted) {
			sender.must(Durability.covers(sender.position(), accepted), "an acceptance is durable before it leaves",
					message);
		}
		else if (message instanceof AcceptDecide accept) {
			leads(sender, accept.ballot(), message);
			claims(sender, accept.decidedIndex(), message);
		}
		else if (message instanceof Promise promise) {
			sender.must(Durability.covers(sender.promise(), sender.position(), promise),
					"a promise is durable before it leaves", message);
			claims(sender, promise.position().decidedIndex(), message);
		}
		else if (message instanceof AcceptSync sync) {
			leads(sender, sync.ballot(), message);
			claims(sender, sync.decidedIndex(), message);
		}
		else {
			sentRarely(sender, message);
		}
	}

	private void sentRarely(DiskLedger sender, Message message) {
		if (message instanceof Prepare prepare) {
			leads(sender, prepare.ballot(), message);
			claims(sender, prepare.position().decidedIndex(), message);
		}
		else if (message instanceof NotAccepted refusal) {
			covers(sender, refusal.promise(), message);
		}
		else if (message instanceof DecidedPiece piece) {
			covers(sender, piece.promise(), message);
			long index = piece.from();
			for (Entry entry : piece.entries()) {
				this.chosen.mustHold(sender.pid(), index++, entry);
			}
		}
		else if (message instanceof SnapshotPiece piece) {
			covers(sender, piece.promise(), message);
		}
		else if (message instanceof TrimLog trim) {
			trims(sender, trim);
		}
		else if (message instanceof CatchUp catchUp) {
			leads(sender, catchUp.ballot(), message);
			claims(sender, catchUp.decidedIndex(), message);
			has(catchUp.source(), sender, catchUp);
		}
		else if (message instanceof FetchUndecided fetch) {
			leads(sender, fetch.ballot(), message);
		}
		else if (message instanceof ReadProbe probe) {
			leads(sender, probe.ballot(), message);
		}
		else if (message instanceof HandOver handOver) {
			leads(sender, handOver.ballot(), message);
		}
	}

	private void trims(DiskLedger sender, TrimLog trim) {
		leads(sender, trim.ballot(), trim);
		sender.must(sender.compacted() >= trim.index(), "a leader trims its own log first", trim);
		for (DiskLedger other : this.ledgers) {
			other.must(other.decided() >= trim.index(), "only what every node has durably decided is trimmed", trim);
		}
	}

	private void covers(DiskLedger sender, Ballot promise, Message message) {
		sender.must(sender.obeys(promise), "a promise is durable before it is told", message);
	}

	private void claims(DiskLedger sender, long decided, Message message) {
		sender.must(decided <= this.chosen.length(), "what is decided is on the disks of a write quorum", message);
	}

	/**
	 * Checks that a node has the entries. The leader may have decided entries that are
	 * not on its own disk yet.
	 */
	private void has(NodeId source, DiskLedger leader, CatchUp message) {
		for (DiskLedger ledger : this.ledgers) {
			boolean has = !ledger.pid().equals(source) || ledger == leader || this.forgetful.contains(source)
					|| ledger.accepted() >= message.decidedIndex();
			ledger.must(has, "a node that is named to catch up from has it on its disk", message);
		}
	}

	private void leads(DiskLedger sender, Ballot ballot, Message message) {
		sender.must(ballot.pid().equals(sender.pid()), "a ballot has one leader", message);
		covers(sender, ballot, message);
		if (message instanceof Prepare && this.forgetful.contains(sender.pid())) {
			// The node is told that it has led this ballot, and must not continue to lead
			// it.
			return;
		}
		Long life = this.livesOfLeaders.putIfAbsent(ballot, sender.session());
		sender.must(life == null || life == sender.session(), "no ballot is led in two lives", message);
	}

}
