package io.omnipaxos.autoconfigure.stream;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpStatus;

/**
 * Admits the clients of all streams, and serves them on one thread. While that thread
 * writes to each client, further events collect, so the writes grow with the load.
 * Without clients, there is no thread. {@link #open}, {@link #run} and the lifecycle are
 * thread-safe.
 */
final class StreamHub implements SmartLifecycle {

	static final Duration TICK = Duration.ofSeconds(1);

	/** How long a client that does not read may keep others from a large event. */
	private static final Duration PATIENCE_WITHOUT_ROOM = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(StreamHub.class);

	private final Executor thread = Pools.limited(1, DaemonThread.detached("omnipaxos-change-streams"));

	private final Executor reader = Pools.limited(1, DaemonThread.detached("omnipaxos-change-positions"));

	/** Tomcat gives up on a blocked write of HTTP/2 after five seconds. */
	private final Executor writers = Pools.limited(64, DaemonThread.detached("omnipaxos-change-writes"));

	private final ChangeStreamProperties properties;

	private final Feeds feeds;

	private final Majorities majorities = new Majorities();

	private final Set<Client> clients = new LinkedHashSet<>();

	private final AtomicInteger admitted = new AtomicInteger();

	private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

	private Set<Client> due = new LinkedHashSet<>();

	private boolean ticking;

	private boolean warned;

	/** Whether a client was refused since the last tick. */
	private volatile boolean crowded;

	/** The web server takes requests before the start, so only a stop refuses them. */
	private volatile boolean stopped;

	private volatile boolean running;

	/**
	 * Creates a hub.
	 * @param cacheSize bytes of the latest events that it keeps
	 */
	StreamHub(ChangeStreamProperties properties, EventFormat format, long cacheSize) {
		this.properties = properties;
		this.feeds = new Feeds(this.thread, format, cacheSize);
	}

	/**
	 * Begins to answer a request.
	 * @param lastEventId the header of that name, if it has one
	 * @return who has to be told about the connection, or {@code null} after a refusal
	 */
	Connection.@Nullable Listener open(ChangeStream<?> stream, @Nullable String lastEventId, Connection connection) {
		if (this.admitted.incrementAndGet() > this.properties.limit()) {
			this.admitted.decrementAndGet();
			this.crowded = true;
			connection.refuse(HttpStatus.SERVICE_UNAVAILABLE, "This node has too many streams. Try again later");
			return null;
		}
		CompletableFuture<Client> created = new CompletableFuture<>();
		BlockingConnection blocking = connection.mayBlock()
				? new BlockingConnection(connection, this.writers, created::join) : null;
		Client client = new Client(this, this.feeds, stream.view(), (blocking != null) ? blocking : connection);
		created.complete(client);
		run(client, () -> add(client, stream.from(lastEventId).start()));
		return (blocking != null) ? blocking : client;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void add(Client client, @Nullable String position) {
		this.clients.add(client);
		keepTicking();
		if (this.stopped) {
			client.end();
		}
		else if (position != null) {
			client.begin(position.equals(EventFormat.START) ? "" : position, true);
		}
		else {
			client.source()
				.end(this.reader)
				.whenComplete((end, failure) -> run(client,
						(failure != null) ? client::end : () -> client.begin(end, false)));
		}
	}

	void remove(Client client) {
		if (this.clients.remove(client)) {
			this.admitted.decrementAndGet();
		}
	}

	/** Runs a task for a client on the thread of the hub. */
	void run(Client client, Runnable task) {
		this.thread.execute(() -> guarded(client, task));
	}

	private static void guarded(Client client, Runnable task) {
		try {
			task.run();
		}
		// The other clients continue, also if the heap was full for a moment.
		catch (RuntimeException | Error ex) {
			logger.warn("A stream has failed, and its client is disconnected", LogLines.escape(ex));
			client.abort();
		}
	}

	/** Gives a client a turn, after the events that have arrived by now. */
	void schedule(Client client) {
		if (this.due.isEmpty()) {
			this.thread.execute(this::serve);
		}
		this.due.add(client);
	}

	private void serve() {
		Set<Client> turns = this.due;
		this.due = new LinkedHashSet<>();
		turns.forEach((client) -> guarded(client, () -> client.serve(this.buffer)));
	}

	private void keepTicking() {
		if (!this.ticking && !(this.clients.isEmpty() && this.feeds.isEmpty())) {
			this.ticking = true;
			CompletableFuture.delayedExecutor(TICK.toNanos(), TimeUnit.NANOSECONDS, this.thread).execute(this::tick);
		}
	}

	private void tick() {
		this.ticking = false;
		keepTicking();
		long now = System.nanoTime();
		Duration heartbeat = heartbeat();
		Set<ChangeSource> lost = this.majorities
			.tick(this.stopped ? Set.of() : this.clients.stream().map(Client::source).collect(Collectors.toSet()));
		for (Client client : List.copyOf(this.clients)) {
			guarded(client, () -> client.tick(now, heartbeat, patienceWith(client)));
			if (lost.contains(client.source())) {
				guarded(client, client::end);
			}
		}
		this.feeds.tick(now);
	}

	/** Only a write shows that a client has left, and so frees its place for another. */
	private Duration heartbeat() {
		if (!this.crowded) {
			return this.properties.heartbeat();
		}
		this.crowded = false;
		if (!this.warned) {
			this.warned = true;
			logger.warn("Clients are refused, because this node has {} streams. Give it a larger heap, or set"
					+ " 'omnipaxos.change-streams.max-clients'. This is logged once", this.properties.limit());
		}
		return Duration.ZERO;
	}

	private Duration patienceWith(Client client) {
		Duration usual = this.properties.writeTimeout();
		boolean inTheWay = this.feeds.isShortOfRoom() && client.holdsRoom() && client.showsProgress();
		return (inTheWay && usual.compareTo(PATIENCE_WITHOUT_ROOM) > 0) ? PATIENCE_WITHOUT_ROOM : usual;
	}

	@Override
	public void start() {
		this.stopped = false;
		this.running = true;
	}

	/** The graceful shutdown of the web server follows, and waits for these streams. */
	@Override
	public void stop() {
		this.running = false;
		this.stopped = true;
		if (this.admitted.get() > 0) {
			this.thread.execute(() -> {
				List.copyOf(this.clients).forEach((client) -> guarded(client, client::end));
				this.majorities.tick(Set.of());
				this.feeds.clear();
			});
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
