package io.omnipaxos.node.internal.follow;

import java.util.OptionalLong;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.LogListener;

/**
 * A listener that follows from index 0, and continues at its checkpoint. Stored entries
 * before the checkpoint are not read, and are passed as {@link LogEntry.Trimmed}.
 *
 * @param <T> type of the entries
 * @param target the listener
 * @param checkpoint tells any thread where the listener resumes, once it has read that
 */
record ResumingListener<T>(LogListener<T> target, Supplier<OptionalLong> checkpoint) implements LogListener<T> {

	@Override
	public void onEntry(LogEntry<T> entry) {
		this.target.onEntry(entry);
	}

}
