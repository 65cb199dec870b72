package io.omnipaxos.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.internal.StartIndex;
import io.omnipaxos.session.RecentSessions.Kind;
import io.omnipaxos.session.RecentSessions.Transition;
import io.omnipaxos.session.SessionTable.Ended;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.session.MapSession;
import org.springframework.session.Session;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Publishes the start and the end of every session at this instance. The instance that
 * creates a session publishes the start in the request, so that listeners can change the
 * session. The others find it within a second, and always before its end. Thread-safe.
 */
final class SessionEvents implements EventsListener<Ended>, AutoCloseable {

	/**
	 * The source of events for the earlier IDs of a session. WebSockets and registries
	 * may still have one of these.
	 */
	static final Object EARLIER_ID = "an earlier ID";

	private static final Logger logger = LoggerFactory.getLogger(SessionEvents.class);

	/** After this time, a first save that was not applied is taken as lost. */
	private static final long SAVE_NANOS = TimeUnit.MINUTES.toNanos(2);

	private final Replicated<SessionTable> table;

	private final AttributeCodec codec;

	private final ApplicationEventPublisher publisher;

	/** By the wall clock, in milliseconds. */
	private final long started;

	private final StartIndex joined = new StartIndex();

	/** When this instance first saved its new sessions, by their IDs. */
	private final Map<String, Long> own = new ConcurrentHashMap<>();

	private final ScheduledExecutorService timer;

	/** The index from which starts have not been published. */
	private long next;

	private boolean published;

	/** Whether it has warned since it last published an end. */
	private boolean warned;

	SessionEvents(Replicated<SessionTable> table, AttributeCodec codec, ApplicationEventPublisher publisher,
			long started) {
		this.table = table;
		this.codec = codec;
		this.publisher = publisher;
		this.started = started;
		this.timer = Pools.timer(DaemonThread.named("omnipaxos-session-events"));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	Subscription follow() {
		Subscription subscription = this.table.followEvents(Ended.class, 0, this,
				FollowOptions.DEFAULT.named("sessions"));
		this.joined.find(this.table.log(), subscription);
		this.timer.scheduleWithFixedDelay(this::findStarts, 1, 1, TimeUnit.SECONDS);
		return subscription;
	}

	void created(Session session) {
		publish(new SessionCreatedEvent(this, session));
	}

	/** Keeps the start of a session from being published a second time. */
	void beforeFirstSave(String id) {
		this.own.put(id, System.nanoTime());
	}

	/** The cluster has no event for a session that it never had. */
	void endedUnsaved(Session session) {
		publish(new SessionDeletedEvent(this, session));
	}

	void retired(String id, @Nullable String successor) {
		publish(new IdRetired(id, successor));
	}

	private synchronized void findStarts() {
		publishStarts(recent(this.next));
		this.own.values().removeIf((saved) -> System.nanoTime() - saved > SAVE_NANOS);
	}

	private List<Transition> recent(long from) {
		try {
			return this.table.readLocal((sessions) -> sessions.recent().from(from)).get();
		}
		catch (ExecutionException ex) {
			logger.debug("The sessions that have just started or ended are not available", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return List.of();
	}

	private void publishStarts(List<Transition> recent) {
		long from = this.next;
		for (Transition transition : recent) {
			this.next = Math.max(this.next, transition.index() + 1);
			String id = transition.session().ids().newest();
			if (transition.kind() == Kind.STARTED && transition.index() >= from && this.own.remove(id) == null
					&& isNew(transition.time(), transition.index())) {
				created(copy(id, transition.session()));
			}
		}
	}

	private boolean isNew(long time, long index) {
		return time >= this.started || index >= this.joined.get();
	}

	@Override
	public synchronized void onEvents(List<Event<Ended>> events, long end) {
		List<Transition> recent = recent(Math.min(this.next, events.get(0).index()));
		publishStarts(recent);
		Map<String, StoredSession> ended = new HashMap<>();
		recent.stream()
			.filter((transition) -> transition.kind() == Kind.ENDED)
			.map(Transition::session)
			.forEach((session) -> session.ids().all().forEach((id) -> ended.put(id, session)));
		events.stream()
			.filter((event) -> isNew(event.value().time(), event.index()))
			.forEach((event) -> publishEnd(event.value(), ended.get(event.value().id())));
	}

	private void publishEnd(Ended ended, @Nullable StoredSession stored) {
		this.published = true;
		this.warned = false;
		boolean earlier = stored != null && !stored.ids().newest().equals(ended.id());
		Object source = earlier ? EARLIER_ID : this;
		Session session = (stored == null || earlier) ? new MapSession(ended.id()) : copy(ended.id(), stored);
		publish(ended.expired() ? new SessionExpiredEvent(source, session) : new SessionDeletedEvent(source, session));
	}

	/** The original ID of the copy is the first one of the session. */
	private Session copy(String id, StoredSession stored) {
		String first = stored.ids().all().get(0);
		MapSession copy = Objects.requireNonNullElseGet(this.codec.decodeAll(first, stored),
				() -> new MapSession(first));
		copy.setId(id);
		return copy;
	}

	private void publish(Object event) {
		try {
			this.publisher.publishEvent(event);
		}
		// An Error would end the subscription.
		catch (Throwable ex) {
			// The text of the exception may quote the ID.
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			logger.warn("A listener for a {} has failed with {} at {}", event.getClass().getSimpleName(),
					cause.getClass().getName(), Stream.of(cause.getStackTrace()).limit(3).toList());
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

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

	/**
	 * This instance has replaced an ID, or has deleted its session. It is published at
	 * once, and only here.
	 */
	record IdRetired(String id, @Nullable String successor) {

		/** IDs must not reach logs. */
		@Override
		public String toString() {
			return "IdRetired";
		}

	}

}
