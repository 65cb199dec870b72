package io.omnipaxos.node.internal.inspect;

import java.util.Optional;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/**
 * Finds data that an operator's trim would delete although the application needs it. The
 * application's own trims are not checked, because it knows what it needs.
 */
public final class TrimCheck {

	private static final String ANYWAY = "To trim anyway, let the application call ReplicatedLog.trim on the leader";

	private TrimCheck() {
	}

	/** Returns why a log must not be trimmed up to an index, and what to do instead. */
	public static Optional<String> objection(ReplicatedLog<?> log, long index) {
		if (!(log instanceof DefaultReplicatedLog<?> own)) {
			return Optional.empty();
		}
		// The type decides, because another node may have a snapshot that this one lacks.
		if (own.type().snapshots() != null) {
			return Optional.of(("A trim would delete the data of %s before index %s, including its snapshot. Use the"
					+ " operation 'snapshot' instead, which shortens the log and keeps the data")
				.formatted(log.name(), index));
		}
		if (log.indexes().hasSnapshot() && !own.expires()) {
			return Optional.of("A trim would delete the snapshot of %s. Give the log its snapshotter again, and use the"
				.formatted(log.name()) + " operation 'snapshot' instead");
		}
		String keeping = own.followers().keepingHistory();
		if (keeping != null) {
			return Optional.of(("The listener %s needs the whole history of %s. Give the log a snapshotter, and use the"
					+ " operation 'snapshot' instead. %s")
				.formatted(keeping, log.name(), ANYWAY));
		}
		String replaying = own.followers().replaying();
		if (replaying != null) {
			return Optional.of(("The listener %s reads %s from index 0, so it would miss the trimmed entries after a"
					+ " restart. Give the log a snapshotter, and use the operation 'snapshot' instead. If the listener"
					+ " does not need old entries, let it follow with FollowOptions.inBackground(). %s")
				.formatted(replaying, log.name(), ANYWAY));
		}
		// The log itself refuses an index that is not decided.
		long end = Math.min(index, log.indexes().decided());
		return log.subscriptions()
			.stream()
			.filter((listener) -> listener.position() < end)
			.findFirst()
			.map((listener) -> "The listener %s has only reached index %s of %s. Trim up to that index, or wait for it"
				.formatted(listener.name(), listener.position(), log.name()));
	}

}
