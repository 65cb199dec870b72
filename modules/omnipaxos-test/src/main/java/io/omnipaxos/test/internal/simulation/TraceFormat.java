package io.omnipaxos.test.internal.simulation;

import java.util.List;
import java.util.stream.Collectors;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.relay.Relayed;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageOp;

/**
 * Prints messages, writes and notices as short lines. A ballot is printed as its number
 * and its node.
 */
final class TraceFormat {

	private TraceFormat() {
	}

	static String ballot(Ballot ballot) {
		if (ballot.equals(Ballot.NONE)) {
			return "none";
		}
		String priority = (ballot.priority() > 0) ? "p" + ballot.priority() : "";
		return ballot.n() + priority + "." + ballot.pid();
	}

	static String position(LogPosition position) {
		return "round=%s accepted=%s decided=%s".formatted(ballot(position.acceptedRound()), position.acceptedIndex(),
				position.decidedIndex());
	}

	static String entries(List<Entry> entries) {
		return entries.stream().map(AppliedLog::text).collect(Collectors.joining(", ", "[", "]"));
	}

	static String snapshot(SnapshotId id) {
		return "%s..%s".formatted(id.base(), id.index());
	}

	/** Returns the name and the content of a message. */
	static String message(Message message) {
		MessageText text = new MessageText();
		if (Relayed.isIn(message)) {
			Relayed relayed = Relayed.in(message);
			relayed.message()
				.describe(text.mark("origin", relayed.origin().value())
					.mark("target", relayed.target().value())
					.text("kind", Relayed.typeOf(message).getSimpleName()));
			return "%-16s%s".formatted("Relayed", text);
		}
		message.describe(text);
		return "%-16s%s".formatted(message.getClass().getSimpleName(), text);
	}

	static String write(StorageOp op) {
		return switch (op) {
			case StorageOp.StartSession it -> "session " + it.session();
			case StorageOp.SetPromise it -> "promise " + ballot(it.promise());
			case StorageOp.SetAcceptedRound it -> "round " + ballot(it.acceptedRound());
			case StorageOp.Append it -> "from %s %s".formatted(it.from(), entries(it.entries()));
			case StorageOp.SetDecided it -> "decided " + it.index();
			case StorageOp.Trim it -> "trim " + it.index();
			case StorageOp.StageSnapshot it ->
				"stage %s %s+%s".formatted(snapshot(it.id()), it.offset(), it.data().size());
			case StorageOp.InstallSnapshot it -> "install " + snapshot(it.id());
		};
	}

	/** Returns the content of a notice. Less common ones include their name. */
	static String notice(Notice notice) {
		if (notice instanceof Notice.Decided it) {
			return "decided=%s %s".formatted(it.from() + it.entries().size(), entries(it.entries()));
		}
		if (notice instanceof Notice.LeaderChanged it) {
			return "leader=%s ballot=%s".formatted(it.leader(), ballot(it.ballot()));
		}
		if (notice instanceof Notice.BarrierReached it) {
			return "barriers up to %s reached at %s".formatted(it.upTo(), it.index());
		}
		if (notice instanceof Notice.SnapshotInstalled it) {
			return "snapshot=%s %s".formatted(snapshot(it.snapshot()), it.sessions());
		}
		if (notice instanceof Notice.Stopped it) {
			return "stopped at " + it.index();
		}
		if (notice instanceof Notice.Compacted it) {
			return (it.snapshot() ? "snapshotted " : "trimmed ") + it.index();
		}
		return notice.toString();
	}

}
