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

	private final long from;

	/** The first position, until the log has shown that it contains it. */
	private @Nullable Position unproven;

	private String next = "";

	/**
	 * Creates a watch.
	 * @throws IllegalArgumentException if the text is no position
	 */
	public Watch(@Nullable String position, Watcher<T> watcher) {
		this.watcher = watcher;
		this.unproven = Position.parse(position);
		this.from = (this.unproven != null) ? this.unproven.index() : 0;
	}

	/** Returns the first index that the watcher wants. */
	public long from() {
		return this.from;
	}

	boolean isProven() {
		return this.unproven == null;
	}

	/** Checks the first position, on a node that has reached it or the end of the log. */
	void prove(History history) {
		if (this.unproven != null && !history.contains(this.unproven)) {
			throw new UnknownPositionException(
					("Log %s does not have the history of the position %s. The log was restored"
							+ " from a backup, has lost entries or started empty, or the position is of another log. Discard"
							+ " what was derived from it, and watch from an empty position")
						.formatted(history.view().log(), this.unproven));
		}
		this.unproven = null;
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
