package io.omnipaxos.core;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Payload;

/**
 * An element that a reader finds in a log.
 * <p>
 * Source: {@code LogEntry} of the Rust library.
 *
 * @param <T> type of the entries
 */
public sealed interface LogEntry<T> {

	/** An entry that is decided and never changes. */
	record Decided<T>(long index, T value) implements LogEntry<T> {
	}

	/** An entry that this node has accepted. Another leader may still replace it. */
	record Undecided<T>(long index, T value) implements LogEntry<T> {
	}

	/**
	 * Entries that were trimmed.
	 *
	 * @param index index of the first entry that is kept
	 * @param <T> type of the entries
	 */
	record Trimmed<T>(long index) implements LogEntry<T> {
	}

	/**
	 * Entries that were replaced by a snapshot.
	 *
	 * @param base first index that the snapshot covers
	 * @param index first index that it does not cover
	 * @param snapshot the snapshot, as created by the log's snapshotter
	 * @param <T> type of the entries
	 */
	record Snapshotted<T>(long base, long index, Object snapshot) implements LogEntry<T> {

		/**
		 * Returns the snapshot as the type that the log's snapshotter creates.
		 * @throws ClassCastException if it has another type
		 */
		public <S> S snapshotAs(Class<S> type) {
			return type.cast(this.snapshot);
		}

	}

	/**
	 * The end of the configuration.
	 *
	 * @param index index of the stop-sign
	 * @param next configuration that follows
	 * @param metadata data that was decided together with the stop-sign
	 * @param decided whether the stop-sign is decided; if not, it may still be replaced
	 * @param <T> type of the entries
	 */
	record StopSign<T>(long index, ClusterConfig next, Payload metadata, boolean decided) implements LogEntry<T> {
	}

}
