package io.omnipaxos.spring.event;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateCopy;
import io.omnipaxos.node.state.internal.EventPlaces;

/** Passes the events of a state to a projection. */
final class StateEvents implements EventsListener<Object>, Source {

	/** Represents the last event if there was none. */
	private static final String NONE = "none";

	private final Replicated<?> state;

	private final Set<Class<?>> types;

	private final EventMethods methods;

	private final Projector projector;

	StateEvents(Replicated<?> state, EventMethods methods, Function<Source, Projector> projector) {
		this.state = state;
		this.types = Set.copyOf(methods.types());
		this.methods = methods;
		this.projector = projector.apply(this);
	}

	@Override
	public Subscription subscribe(FollowOptions options) {
		return this.state.followEvents(this.types, -1, this, options);
	}

	@Override
	public long from(long next) {
		return this.projector.from(next);
	}

	@Override
	public void onEvents(List<Event<Object>> events, long next) {
		this.projector.take(events);
	}

	@Override
	public long onMissed(long first) {
		return this.projector.missed(first);
	}

	@Override
	public ProjectedLog<?> log() {
		return ProjectedLog.of(this.state.log());
	}

	@Override
	public Projector projector() {
		return this.projector;
	}

	@Override
	public LogPlace place(long index) {
		LogPlace place = placeAmong(this.types, index);
		// Otherwise, there may have been an event that is no longer kept.
		boolean none = place.entry().isEmpty() && place.complete();
		return none ? new LogPlace(place.log(), NONE, true) : place;
	}

	/** Another release of the projection may have processed other types of events. */
	private LogPlace placeAmong(Set<? extends Class<?>> events, long index) {
		return Source.answer(((EventPlaces) this.state).place(events, index));
	}

	@Override
	public LogPlace placeAfterEntry(Position position) {
		LogPlace ofAny = placeAmong(this.state.events(), position.afterEntry());
		return position.isProvenBy(ofAny) ? ofAny : place(position.afterEntry());
	}

	@Override
	public String entryAfter(List<? extends Event<?>> events) {
		return events.get(events.size() - 1).key();
	}

	/** Events do not contain what the state had before the first one. */
	@Override
	public boolean isComplete() {
		return false;
	}

	@Override
	public StateCopy<?> copy() {
		return this.state.copy().join();
	}

	@Override
	public StateCopy<?> checkedCopy(long length) {
		if (!this.methods.takesCopy()) {
			throw new IllegalStateException("the projection needs a method with @StartOver that takes the state");
		}
		return copy();
	}

	@Override
	public boolean hasEventsBefore(long index) {
		return !place(index).entry().equals(NONE);
	}

}
