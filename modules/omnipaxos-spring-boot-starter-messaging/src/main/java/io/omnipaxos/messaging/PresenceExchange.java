package io.omnipaxos.messaging;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.messaging.Presence.Connection;
import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.JacksonEntryCodec;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;

import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Announces the changes of this instance's connections, and receives those of the others.
 * Messages can be lost, so an instance that has missed one asks for all connections. An
 * instance without users sends nothing. Thread-safe.
 */
final class PresenceExchange {

	private static final EntryCodec<Presence> CODEC = JacksonEntryCodec.of(Presence.class);

	/** A browser connects and subscribes within this time, which makes one update. */
	private static final long DELAY_MILLIS = 200;

	private static final Duration HEARTBEAT = RemoteConnections.EXPIRY.dividedBy(3);

	private final String self = UUID.randomUUID().toString();

	private final SimpUserRegistry local;

	private final RemoteConnections remote;

	private final Consumer<JsonEvent> sender;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	/** Whether another instance needs all connections. */
	private final AtomicBoolean asked = new AtomicBoolean();

	private volatile @Nullable ScheduledExecutorService timer;

	private Map<String, Connection> announced = Map.of();

	private long number;

	PresenceExchange(SimpUserRegistry local, RemoteConnections remote, Consumer<JsonEvent> sender) {
		this.local = local;
		this.remote = remote;
		this.sender = sender;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	synchronized void start() {
		ScheduledExecutorService started = Pools.timer(DaemonThread.named("omnipaxos-presence"));
		this.timer = started;
		this.scheduled.set(false);
		announce(connections(), true, true);
		started.scheduleWithFixedDelay(() -> update(true), HEARTBEAT.toMillis(), HEARTBEAT.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	/** The users of this instance are offline from now on. */
	synchronized void stop() {
		ScheduledExecutorService running = this.timer;
		if (running != null) {
			this.timer = null;
			running.shutdownNow();
			if (!this.announced.isEmpty()) {
				announce(Map.of(), false, false);
			}
		}
	}

	boolean isRunning() {
		return this.timer != null;
	}

	/** Announces the changes shortly. */
	void changed() {
		if (!this.scheduled.getAndSet(true)) {
			schedule();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private synchronized void schedule() {
		ScheduledExecutorService running = this.timer;
		if (running == null) {
			this.scheduled.set(false);
		}
		else {
			running.schedule(() -> update(false), DELAY_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	void receive(JsonEvent event) {
		if (event.type().equals(Presence.TYPE)) {
			Presence update = CODEC.decode(event.json().getBytes(StandardCharsets.UTF_8));
			this.remote.apply(update);
			if (update.asking()) {
				this.asked.set(true);
				changed();
			}
		}
	}

	/** Asks only with a heartbeat, so that losses can't cause a flood of answers. */
	private synchronized void update(boolean heartbeat) {
		this.scheduled.set(false);
		if (!isRunning()) {
			return;
		}
		Map<String, Connection> current = connections();
		boolean wasAsked = this.asked.getAndSet(false);
		boolean asking = heartbeat && this.remote.hasGaps();
		if (asking || !current.equals(this.announced) || (!current.isEmpty() && (heartbeat || wasAsked))) {
			announce(current, wasAsked || this.announced.isEmpty(), asking);
		}
	}

	private Map<String, Connection> connections() {
		Map<String, Connection> connections = new HashMap<>();
		this.local.getUsers()
			.forEach((user) -> user.getSessions()
				.forEach((session) -> connections.put(session.getId(), Connection.of(user.getName(), session))));
		return connections;
	}

	private void announce(Map<String, Connection> current, boolean full, boolean asking) {
		Deque<Connection> open = new ArrayDeque<>(current.values());
		open.removeIf((connection) -> !full && connection.equals(this.announced.get(connection.id())));
		Deque<String> closed = new ArrayDeque<>(this.announced.keySet());
		closed.removeIf(current::containsKey);
		this.announced = current;
		boolean first = true;
		while (first || !open.isEmpty() || !closed.isEmpty()) {
			Presence update = new Presence(this.self, ++this.number, first && full, first && asking,
					take(open, Connection::length), take(closed, String::length));
			this.sender.accept(new JsonEvent(Presence.TYPE, new String(CODEC.encode(update), StandardCharsets.UTF_8)));
			first = false;
		}
	}

	private static <T> List<T> take(Deque<T> waiting, ToIntFunction<T> length) {
		List<T> taken = new ArrayList<>();
		for (int total = 0; total < Presence.MAX_LENGTH && !waiting.isEmpty();) {
			total += length.applyAsInt(waiting.getFirst());
			taken.add(waiting.removeFirst());
		}
		return taken;
	}

}
