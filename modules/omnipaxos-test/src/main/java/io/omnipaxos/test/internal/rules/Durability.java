package io.omnipaxos.test.internal.rules;

import java.util.List;

import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.storage.StorageOp;

/**
 * What a node promises or accepts is on its disk before it tells others, and stays there.
 */
public final class Durability {

	private Durability() {
	}

	/**
	 * Returns whether a promise is on a disk with this promise and log. If the log is
	 * empty, it need not contain the ballot of the leader that left it empty.
	 */
	public static boolean covers(Ballot promise, LogPosition log, Promise sent) {
		LogPosition told = sent.position();
		boolean counts = log.acceptedRound().configurationId() == sent.ballot().configurationId()
				&& (told.acceptedIndex() > 0 || !told.acceptedRound().equals(Ballot.NONE));
		return promise.equals(sent.ballot()) && told.acceptedRound().equals(counts ? log.acceptedRound() : Ballot.NONE)
				&& log.acceptedIndex() >= told.acceptedIndex();
	}

	/** Returns whether an acceptance is on a disk with this log. */
	public static boolean covers(LogPosition log, Accepted sent) {
		return log.acceptedRound().equals(sent.ballot()) && log.acceptedIndex() >= sent.acceptedIndex()
				&& log.decidedIndex() >= sent.decidedIndex();
	}

	/**
	 * Returns whether a write keeps what was accepted in the present ballot. Only a node
	 * that has not adopted its leader's log yet may replace it, by decided entries.
	 * @param inStep whether the node has adopted that log
	 */
	public static boolean keeps(LogPosition before, LogPosition after, boolean inStep, List<StorageOp> ops) {
		boolean shrinks = inStep && after.acceptedIndex() < before.acceptedIndex();
		boolean replaces = after.acceptedIndex() > after.decidedIndex() && ops.stream()
			.anyMatch((op) -> op instanceof StorageOp.Append append && append.from() < before.acceptedIndex());
		return !after.acceptedRound().equals(before.acceptedRound()) || !(shrinks || replaces);
	}

}
