package io.omnipaxos.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.omnipaxos.messaging.Messages.Content;
import io.omnipaxos.messaging.Messages.Send;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.internal.StartIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;

/**
 * Passes messages to the other instances: at most once, in the order of their sender, and
 * without blocking it. Thread-safe.
 */
final class Broadcast implements EventsListener<Send>, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Broadcast.class);

	private static final Duration MAX_AGE = Duration.ofSeconds(30);

	private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final String self = UUID.randomUUID().toString();

	/** The wall clock, in milliseconds. */
	private final LongSupplier clock;

	private final long started;

	private final Map<Class<?>, Consumer<Content>> receivers = new ConcurrentHashMap<>();

	private final AtomicLong dropped = new AtomicLong();

	private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

	private final Replicated<Messages> messages;

	private final Subscription subscription;

	private final StartIndex joined = new StartIndex();

	/** Index after the last new message, or -1. For the thread of the subscription. */
	private long position = -1;

	Broadcast(Replicated<Messages> messages, LongSupplier clock) {
		this.clock = clock;
		this.started = clock.getAsLong();
		this.messages = messages;
		this.subscription = messages.followEvents(Send.class, 0, this, FollowOptions.DEFAULT.named("messages"));
		this.joined.find(messages.log(), this.subscription);
	}

	<C extends Content> void receive(Class<C> type, Consumer<C> receiver) {
		this.receivers.merge(type, (content) -> receiver.accept(type.cast(content)), Consumer::andThen);
	}

	boolean hasReceivers() {
		return !this.receivers.isEmpty();
	}

	void send(Content content) {
		try {
			this.messages.submit(new Send(this.self, this.clock.getAsLong(), content)).exceptionally((failure) -> {
				drop(1, "the cluster has not accepted it: " + NestedExceptionUtils.getMostSpecificCause(failure));
				return false;
			});
		}
		catch (IllegalArgumentException ex) {
			drop(1, "it is larger than 'omnipaxos.limits.max-entry-size' allows");
		}
	}

	/** Returns how many messages this instance has not sent or not delivered. */
	long dropped() {
		return this.dropped.get();
	}

	private void drop(long count, String reason) {
		long total = this.dropped.addAndGet(count);
		long due = this.nextWarning.get();
		long now = System.nanoTime();
		if (now - due >= 0 && this.nextWarning.compareAndSet(due, now + WARNING_INTERVAL_NANOS)) {
			logger.warn("A message between instances was dropped, because {}. Dropped so far: {}", reason, total);
		}
	}

	private void deliver(Send message) {
		if (this.clock.getAsLong() - message.sent() > MAX_AGE.toMillis()) {
			drop(1, "it is older than %s seconds, or the clocks differ".formatted(MAX_AGE.toSeconds()));
			return;
		}
		Consumer<Content> receiver = this.receivers.get(message.content().getClass());
		try {
			if (receiver != null) {
				receiver.accept(message.content());
			}
		}
		// An Error would end the subscription.
		catch (Throwable ex) {
			// The text of the exception may quote the message.
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			drop(1, "its delivery has failed with %s at %s".formatted(cause.getClass().getName(),
					Stream.of(cause.getStackTrace()).limit(3).toList()));
		}
	}

	@Override
	public void close() {
		this.subscription.close();
	}

	@Override
	public void onEvents(List<Event<Send>> events, long next) {
		for (Event<Send> event : events) {
			Send message = event.value();
			if (message.sent() >= this.started || event.index() >= this.joined.get()) {
				this.position = event.index() + 1;
				if (!message.sender().equals(this.self)) {
					deliver(message);
				}
			}
		}
	}

	@Override
	public long onMissed(long first) {
		long from = (this.position >= 0) ? this.position : this.joined.get();
		if (first > from) {
			drop(first - from, "this instance is too far behind");
			this.position = first;
		}
		return first;
	}

}
