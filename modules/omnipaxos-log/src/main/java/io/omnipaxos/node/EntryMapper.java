package io.omnipaxos.node;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.Payload;

/**
 * Converts what a log contains into objects.
 *
 * @param <T> type of the entries
 */
final class EntryMapper<T> {

	private final EntryType<T> type;

	EntryMapper(EntryType<T> type) {
		this.type = type;
	}

	LogEntry<T> map(LogEntry<Payload> entry) {
		if (entry instanceof LogEntry.Decided<Payload> decided) {
			return new LogEntry.Decided<>(decided.index(), decode(decided.value()));
		}
		if (entry instanceof LogEntry.Undecided<Payload> undecided) {
			return new LogEntry.Undecided<>(undecided.index(), decode(undecided.value()));
		}
		if (entry instanceof LogEntry.Trimmed<Payload> trimmed) {
			return new LogEntry.Trimmed<>(trimmed.index());
		}
		if (entry instanceof LogEntry.Snapshotted<Payload> snapshotted) {
			return new LogEntry.Snapshotted<>(snapshotted.base(), snapshotted.index(),
					decodeSnapshot((Payload) snapshotted.snapshot()));
		}
		LogEntry.StopSign<Payload> stopSign = (LogEntry.StopSign<Payload>) entry;
		return new LogEntry.StopSign<>(stopSign.index(), stopSign.next(), stopSign.metadata(), stopSign.decided());
	}

	private T decode(Payload payload) {
		return this.type.codec().decode(payload.array());
	}

	private Object decodeSnapshot(Payload payload) {
		EntryType.SnapshotType<T, ?> snapshots = this.type.snapshots();
		if (snapshots == null) {
			throw new IllegalStateException("Log %s contains a snapshot, but its type has no snapshotter to read it"
				.formatted(this.type.name()));
		}
		return snapshots.decode(payload.array());
	}

}
