package io.omnipaxos.node.internal.follow;

import java.io.IOException;
import java.io.UncheckedIOException;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * Gives a watcher its positions, and checks the one at which it begins. For one thread at
 * a time.
 *
 * @param <T> type of the entries
 */
public final class Watch<T> implements LogListener<T> {

	private final Watcher<T> watcher;

	/** It is {@code null} at the start of the log. */
	private final @Nullable Position first;

	private String next = "";

	/**
	 * Creates a watch.
	 * @throws IllegalArgumentException if the text is no position
	 */
	public Watch(@Nullable String position, Watcher<T> watcher) {
		this.watcher = watcher;
		this.first = Position.parse(position);
	}

	/** Returns the first index that the watcher wants. */
	public long from() {
		return (this.first != null) ? this.first.index() : 0;
	}

	boolean hasPosition() {
		return this.first != null;
	}

	/** Checks the first position, on a node that has reached it or the end of the log. */
	void prove(History history) {
		if (this.first != null && !history.contains(this.first)) {
			throw new UnknownPositionException(
					("Log %s does not have the history of the position %s. The log was restored"
							+ " from a backup, has lost entries or started empty, or the position is of another log. Discard"
							+ " what was derived from it, and watch from an empty position")
						.formatted(history.view().log(), this.first));
		}
	}

	/** Sets the position after the next element. */
	void leadsTo(Position position) {
		this.next = position.toString();
	}

	@Override
	public void onEntry(LogEntry<T> entry) {
		try {
			this.watcher.onEntry(entry, this.next);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
