package io.omnipaxos.test.internal.simulation;

import java.util.List;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.internal.relay.Relayed;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Entry;

/** Checks that everything that could grow stays within its limit. */
final class BoundRules {

	private final long mostUndecided;

	private final long longestMessage;

	/**
	 * Uses the highest limit of all nodes, because others store and forward the entries
	 * that a leader has admitted.
	 */
	BoundRules(SimulationSettings settings) {
		this.mostUndecided = highest(settings, Limits::maxUndecidedBytes);
		this.longestMessage = highest(settings, Limits::maxMessageBytes);
	}

	private static long highest(SimulationSettings settings, ToLongFunction<Limits> limit) {
		return settings.cluster()
			.nodes()
			.stream()
			.mapToLong((pid) -> limit.applyAsLong(settings.server(pid).limits()))
			.max()
			.orElseThrow();
	}

	void sent(SimulatedNode node, Envelope envelope) {
		Limits limits = node.server().limits();
		// A relay passes on pieces that were cut to the limit of their origin.
		Message message = envelope.message();
		if (Relayed.isIn(message) && Relayed.in(message).origin().equals(node.pid())) {
			message = Relayed.in(message).message();
		}
		if (message instanceof AcceptDecide accept) {
			inPieces(limits, envelope, accept.entries());
		}
		else if (message instanceof AcceptSync sync) {
			must(bytes(sync.entries()) <= this.longestMessage, "a message fits its limit", envelope);
		}
		else if (message instanceof Propose propose) {
			inPieces(limits, envelope, propose.entries());
		}
		else if (message instanceof UndecidedPiece piece) {
			inPieces(limits, envelope, piece.entries());
		}
		else if (message instanceof DecidedPiece piece) {
			inPieces(limits, envelope, piece.entries());
		}
		else if (message instanceof SnapshotPiece piece) {
			must(piece.data().size() <= limits.maxPieceBytes(), "a piece fits its limit", envelope);
		}
	}

	private static void inPieces(Limits limits, Envelope envelope, List<Entry> entries) {
		must(entries.size() <= 1 || bytes(entries) <= limits.maxPieceBytes(), "a piece fits its limit", envelope);
	}

	/** Checks the messages for a peer from a single drain. */
	void drained(SimulatedNode node, List<Envelope> messages) {
		int bufferSize = node.server().bufferSize();
		if (messages.size() <= bufferSize) {
			return;
		}
		for (Envelope first : messages) {
			long same = messages.stream().filter((other) -> other.to().equals(first.to())).count();
			must(same <= bufferSize, "messages for a peer fit the buffer", first);
		}
	}

	/** Checks the pending proposals of a node. */
	void pending(SimulatedNode node) {
		ReplicaStatus status = node.core().status();
		long bytes = status.pendingBytes();
		must(status.pending() == 1 || bytes <= node.server().limits().maxPendingBytes(),
				"pending proposals fit their limit, or there is only one",
				"%s holds %s bytes".formatted(node.pid(), bytes));
	}

	/** Checks the entries on a node's disk that are not decided. */
	void undecided(DiskLedger ledger) {
		must(ledger.undecidedBytesBeforeTheLast() < this.mostUndecided, "no entry is let in when too much is undecided",
				ledger);
	}

	private static long bytes(List<Entry> entries) {
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += entry.size();
		}
		return bytes;
	}

	private static void must(boolean holds, String rule, Object what) {
		if (!holds) {
			throw new InvariantViolation(rule, String.valueOf(what), null);
		}
	}

}
