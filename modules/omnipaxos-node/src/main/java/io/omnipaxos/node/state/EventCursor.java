package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.Watcher;
import io.omnipaxos.node.internal.follow.EventWatch;

/**
 * Moves a watcher through the events of a state. For one thread at a time.
 *
 * @param <E> type of the events
 */
final class EventCursor<E> implements EventWatch<byte[]> {

	/** Commands wait while a piece is taken, and other watches while it is passed on. */
	private static final int PIECE = 256;

	private final LiveState<?> state;

	private final EventTypes types;

	private final Class<E> wanted;

	private final Predicate<String> isWanted;

	private final Watcher<E> watcher;

	private final EventPosition first;

	/** It also moves past events of other types. */
	private EventPosition position;

	EventCursor(LiveState<?> state, EventTypes types, Class<E> wanted, EventPosition first, Watcher<E> watcher) {
		this.state = state;
		this.types = types;
		this.wanted = wanted;
		this.isWanted = matching(types, wanted);
		this.watcher = watcher;
		this.first = first;
		this.position = first;
	}

	/** Returns the position after the wanted events of the commands before an index. */
	static EventPosition positionBefore(long index, Events events, EventTypes types, Class<?> wanted) {
		Predicate<String> isWanted = matching(types, wanted);
		Published last = events.last(index, isWanted);
		EventPosition found = (last != null) ? EventPosition.after(last) : EventPosition.START;
		EventPosition dropped = events.endOfDropped(isWanted);
		return (dropped.isAfter(found) && dropped.index() < index) ? dropped : found;
	}

	@Override
	public boolean hasPosition() {
		return !this.first.equals(EventPosition.START);
	}

	@Override
	public void prove() {
		long length = this.first.index() + 1;
		if (length > this.state.log().indexes().decided()
				|| !this.state.look(length, (machine) -> machine.events().leadThrough(this.first, this.isWanted))) {
			throw new UnknownPositionException(("State %s does not have the history of the position %s. Its log was"
					+ " restored from a backup, has lost entries or started empty, or the position is of other events."
					+ " Discard what was derived from it, and watch from an empty position")
				.formatted(this.state.log().name(), this.first));
		}
	}

	@Override
	public Piece next(long length) {
		return this.state.look(length, (machine) -> next(machine.events(), length));
	}

	private Piece next(Events events, long length) {
		EventPosition dropped = events.endOfDropped(this.isWanted);
		if (dropped.isAfter(this.position)) {
			this.position = dropped;
			return new Piece(List.of(call(() -> new LogEntry.Trimmed<>(dropped.index() + 1), dropped)),
					Math.min(dropped.index() + 1, length));
		}
		List<Published> found = events.after(this.position, length, PIECE);
		if (!found.isEmpty()) {
			this.position = EventPosition.after(found.get(found.size() - 1));
		}
		return new Piece(found.stream()
			.filter((event) -> this.isWanted.test(event.type()))
			.map((event) -> call(() -> read(event), EventPosition.after(event)))
			.toList(), (found.size() == PIECE) ? this.position.index() : length);
	}

	private static Predicate<String> matching(EventTypes types, Class<?> wanted) {
		Set<Class<?>> classes = Set.of(wanted);
		return (type) -> types.mayBe(type, classes);
	}

	private LogEntry<E> read(Published event) {
		return new LogEntry.Decided<>(event.index(),
				Objects.requireNonNull(this.types.read(event, this.wanted)).value());
	}

	private Runnable call(Supplier<LogEntry<E>> element, EventPosition next) {
		return () -> {
			try {
				this.watcher.onEntry(element.get(), next.toString());
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		};
	}

}
