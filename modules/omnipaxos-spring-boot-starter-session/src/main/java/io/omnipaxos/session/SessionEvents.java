package io.omnipaxos.session;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.internal.StartIndex;
import io.omnipaxos.session.SessionTable.Ended;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.session.MapSession;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Publishes the end of a session at this instance, without its attributes. Spring Session
 * closes the WebSockets of the session then.
 */
final class SessionEvents implements EventsListener<Ended> {

	private static final Logger logger = LoggerFactory.getLogger(SessionEvents.class);

	/** By the wall clock, in milliseconds. */
	private final long started;

	private final ApplicationEventPublisher publisher;

	private final StartIndex joined = new StartIndex();

	private boolean published;

	/** Whether it has warned since it last published an event. */
	private boolean warned;

	SessionEvents(ApplicationEventPublisher publisher, long started) {
		this.publisher = publisher;
		this.started = started;
	}

	Subscription follow(Replicated<SessionTable> table) {
		Subscription subscription = table.followEvents(Ended.class, 0, this, FollowOptions.DEFAULT.named("sessions"));
		this.joined.find(table.log(), subscription);
		return subscription;
	}

	@Override
	public void onEvents(List<Event<Ended>> events, long next) {
		events.stream()
			.filter((event) -> event.value().time() >= this.started || event.index() >= this.joined.get())
			.map(Event::value)
			.forEach(this::publish);
	}

	private void publish(Ended ended) {
		this.published = true;
		this.warned = false;
		MapSession session = new MapSession(ended.id());
		try {
			this.publisher.publishEvent(
					ended.expired() ? new SessionExpiredEvent(this, session) : new SessionDeletedEvent(this, session));
		}
		// An Error would end the subscription.
		catch (Throwable ex) {
			// The text of the exception may quote the ID.
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			logger.warn("A listener for the end of a session has failed with {} at {}", cause.getClass().getName(),
					Stream.of(cause.getStackTrace()).limit(3).toList());
		}
	}

	@Override
	public long onMissed(long first) {
		if (!this.warned && (this.published || first > this.joined.get())) {
			this.warned = true;
			logger.warn("This instance has missed the ends of some sessions, because it or its listeners are behind");
		}
		return first;
	}

}
