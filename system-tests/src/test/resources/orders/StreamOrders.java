package io.omnipaxos.autoconfigure.stream;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.springframework.http.HttpStatus;

import static io.omnipaxos.orders.Scenarios.await;
import static io.omnipaxos.orders.Scenarios.check;
import static io.omnipaxos.orders.Scenarios.letIdleThreadsEnd;
import static io.omnipaxos.orders.Scenarios.start;

/**
 * Clients of a hub that has room for one large event. Each gets its entries once and in
 * order, and a stop leaves no client, no watch and no taken room behind.
 */
public final class StreamOrders {

	private static final List<String> ENTRIES = List.of("x".repeat(Client.WRITE_BYTES), "small");

	private static final long CACHE_SIZE = Client.WRITE_BYTES * 3 / 4;

	private final FixedLog log = new FixedLog(ENTRIES);

	private final ChangeStream<String> all = ChangeStream.of(this.log.asLog());

	private final StreamHub hub = new StreamHub(
			new ChangeStreamProperties(10, Duration.ofMinutes(1), Duration.ofMinutes(1)),
			new EventFormat((value) -> EventFormat.NOTHING), CACHE_SIZE);

	private final Feeds feeds;

	/** Fray can't control the timer of the JDK, so the hub is told that it has one. */
	private StreamOrders() throws ReflectiveOperationException {
		fieldOfHub("ticking").set(this.hub, true);
		this.feeds = (Feeds) fieldOfHub("feeds").get(this.hub);
	}

	public static void main(String[] args) throws Exception {
		StreamOrders orders = new StreamOrders();
		if (args[0].equals("SHARED_STREAM")) {
			orders.share();
		}
		else {
			orders.stopWhileAClientArrives();
		}
		letIdleThreadsEnd();
		check(orders.log.openWatches() == 0, "A watch stays open");
		// So much only fits if nothing is taken.
		check(orders.feeds.room().tryTake(Long.MAX_VALUE / 2), "The room is miscounted");
	}

	/** Two clients share a view, and a third competes with them for the room. */
	private void share() throws Exception {
		Future<Browser> resumed = start(() -> open(this.all, 1));
		List<Browser> browsers = List.of(open(this.all, 0), open(this.all.map(String::strip), 0),
				await(resumed, "A request hangs"));
		for (Browser browser : browsers) {
			await(browser.complete, "A client lacks an event");
			tick();
		}
		this.hub.stop();
		for (Browser browser : browsers) {
			browser.awaitEnd();
			check(browser.ids().equals(browser.expected), "An event is lost, repeated or out of order");
		}
	}

	private void stopWhileAClientArrives() throws Exception {
		Future<Browser> browser = start(() -> open(this.all, 0));
		this.hub.stop();
		await(browser, "A request hangs").awaitEnd();
	}

	private Browser open(ChangeStream<?> stream, int position) {
		Browser browser = new Browser(position);
		this.hub.open(stream, String.valueOf(position), browser);
		return browser;
	}

	private void tick() {
		this.feeds.hub().execute(() -> this.feeds.tick(System.nanoTime()));
	}

	private static Field fieldOfHub(String name) throws NoSuchFieldException {
		Field field = StreamHub.class.getDeclaredField(name);
		field.setAccessible(true);
		return field;
	}

	private static final class Browser implements Connection {

		private final StringBuilder text = new StringBuilder();

		private final CompletableFuture<Void> complete = new CompletableFuture<>();

		private final CompletableFuture<Boolean> closedInOrder = new CompletableFuture<>();

		private final List<String> expected;

		Browser(int position) {
			this.expected = IntStream.rangeClosed(position + 1, ENTRIES.size()).mapToObj((id) -> "id:" + id).toList();
		}

		List<String> ids() {
			return this.text.toString().lines().filter((line) -> line.startsWith("id:")).toList();
		}

		/** A stop within an event has to abort, so that the client drops that part. */
		void awaitEnd() throws Exception {
			boolean inOrder = await(this.closedInOrder, "A client outlives the stop");
			check(inOrder == this.text.toString().endsWith("\n\n"), "A stream has failed, or has cut an event");
		}

		@Override
		public boolean isReady() {
			return true;
		}

		@Override
		public void write(byte[] bytes) {
			this.text.append(new String(bytes, StandardCharsets.UTF_8));
			if (this.text.indexOf("id:" + ENTRIES.size()) >= 0) {
				this.complete.complete(null);
			}
		}

		@Override
		public void close() {
			this.closedInOrder.complete(true);
		}

		@Override
		public void refuse(HttpStatus status, String reason) {
			abort();
		}

		@Override
		public void abort() {
			this.closedInOrder.complete(false);
		}

	}

}
