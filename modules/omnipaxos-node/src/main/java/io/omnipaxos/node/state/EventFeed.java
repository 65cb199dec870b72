package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.follow.StateFollower;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;

/**
 * Passes the events of a state to a listener.
 *
 * @param <E> type of the events
 */
final class EventFeed<E> implements StateFollower<byte[]> {

	private final LiveState<?> state;

	private final EventTypes types;

	private final Set<Class<? extends E>> wanted;

	private final EventsListener<E> listener;

	/** Index of the first command whose events were not passed to the listener. */
	private long next;

	EventFeed(LiveState<?> state, EventTypes types, Set<Class<? extends E>> wanted, long from,
			EventsListener<E> listener) {
		this.state = state;
		this.types = types;
		this.wanted = wanted;
		this.next = from;
		this.listener = listener;
	}

	@Override
	public void takeUntil(long index) {
		this.next = this.listener.from(this.next);
		while (this.next < index) {
			Events.Batch batch = ask();
			if (batch.first() > this.next) {
				this.next = Math.max(this.listener.onMissed(batch.first()), batch.first());
			}
			else {
				deliver(batch);
				this.next = batch.end();
			}
			this.next = this.listener.from(this.next);
		}
	}

	/** If only other events were dropped, the listener has missed none. */
	private Events.Batch ask() {
		return this.state.look(this.next + 1, (machine) -> {
			Events.Batch all = machine.events().from(this.next, machine.next());
			return new Events.Batch(machine.events().first(this::isWanted), all.events(), all.end());
		});
	}

	private boolean isWanted(String type) {
		return this.types.mayBe(type, this.wanted);
	}

	@SuppressWarnings("unchecked")
	private void deliver(Events.Batch batch) {
		List<Event<E>> events = new ArrayList<>();
		batch.events()
			.stream()
			.filter((event) -> isWanted(event.type()))
			// Has one of the expected classes, or can't be read.
			.forEach((event) -> events.add((Event<E>) Objects.requireNonNull(this.types.read(event, Object.class))));
		if (!events.isEmpty()) {
			this.listener.onEvents(List.copyOf(events), batch.end());
		}
	}

	/**
	 * Returns the place of a listener that has got some types of events up to an index.
	 */
	static LogPlace place(ReplicatedLog<?> log, EventTypes known, Set<? extends Class<?>> types, Events events,
			long index) {
		Predicate<String> wanted = (event) -> known.mayBe(event, types);
		Published last = events.last(index, wanted);
		return new LogPlace(ProjectedLog.of(log).place(index).log(), (last != null) ? last.key() : "",
				index >= events.first(wanted));
	}

}
