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
		return switch (entry) {
			case LogEntry.Decided<Payload> decided -> new LogEntry.Decided<>(decided.index(), decode(decided.value()));
			case LogEntry.Undecided<Payload> undecided ->
				new LogEntry.Undecided<>(undecided.index(), decode(undecided.value()));
			case LogEntry.Trimmed<Payload> trimmed -> new LogEntry.Trimmed<>(trimmed.index());
			case LogEntry.Snapshotted<Payload> snapshotted -> new LogEntry.Snapshotted<>(snapshotted.base(),
					snapshotted.index(), decodeSnapshot((Payload) snapshotted.snapshot()));
			case LogEntry.StopSign<Payload> stopSign ->
				new LogEntry.StopSign<>(stopSign.index(), stopSign.next(), stopSign.metadata(), stopSign.decided());
		};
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
