package io.omnipaxos.autoconfigure.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * Turns the entries of one watch into chunks. It never waits for a client. If it is too
 * far ahead of them, it ends its watch, and the first client that gets there begins
 * another. Hidden entries get no chunks of their own, because a view for one user hides
 * nearly all. Thread-safe.
 */
final class FeedWatcher implements Watcher<Object> {

	private final Feed feed;

	private final View view;

	private final Feeds feeds;

	private final CompletableFuture<Subscription> watch = new CompletableFuture<>();

	private final AtomicLong taken = new AtomicLong();

	/** The room that was taken for its first chunk. */
	private final AtomicLong reserved;

	private volatile boolean stopped;

	private long produced;

	/**
	 * The position after the latest entry, if that is hidden, and no chunk leads there.
	 */
	private @Nullable String skipped;

	FeedWatcher(Feed feed, Feeds feeds, long reserved) {
		this.feed = feed;
		this.view = feed.place.view();
		this.feeds = feeds;
		this.reserved = new AtomicLong(reserved);
	}

	/**
	 * Begins to watch.
	 * @throws IllegalArgumentException if the text is no position
	 */
	@SuppressWarnings("FutureReturnValueIgnored") // The end reports each failure.
	void start(String position) {
		Subscription started = this.view.source().watch(position, this);
		this.watch.complete(started);
		started.reached(0).thenRun(() -> tell(() -> this.feeds.accepted(this.feed)));
		started.ended().whenComplete((closed, failure) -> {
			if (!this.stopped) {
				tell(() -> this.feeds.failed(this.feed, started.failure().orElse(null)));
			}
		});
	}

	@Override
	public void onEntry(LogEntry<Object> entry, String position) {
		if (!this.stopped) {
			take(this.view.eventOf(entry, position, this.feeds.format()), position);
		}
	}

	private synchronized void take(byte[] event, String position) {
		this.skipped = (event.length == 0) ? position : null;
		if (event.length > 0) {
			pass(event, position);
		}
	}

	/**
	 * Moves the clients past the latest hidden entries, so that they resume after them.
	 */
	synchronized void passSkipped() {
		if (this.skipped != null) {
			pass(EventFormat.NOTHING, this.skipped);
			this.skipped = null;
		}
	}

	private void pass(byte[] event, String position) {
		Chunk chunk = new Chunk(event, new Place(this.view, position), this.produced, this.taken);
		long needed = chunk.room();
		if (!this.feeds.room().tryExchange(this.reserved.getAndSet(0), needed)) {
			stop();
			tell(() -> this.feeds.postpone(this.feed, needed));
			return;
		}
		this.feeds.expect(chunk);
		// The chunk itself does not count, or each large one would end the watch.
		boolean last = this.produced - this.taken.get() > this.feeds.readAhead();
		this.produced += chunk.cost();
		if (last) {
			stop();
		}
		this.feeds.hub().execute(() -> {
			if (isCurrent()) {
				this.feeds.arrived(this.feed, chunk, last);
			}
			else {
				this.feeds.discard(chunk);
			}
		});
	}

	private void tell(Runnable news) {
		this.feeds.hub().execute(() -> {
			if (isCurrent()) {
				news.run();
			}
		});
	}

	private boolean isCurrent() {
		return equals(this.feed.watcher);
	}

	/** The first entry may arrive before {@link #start} has the subscription. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void stop() {
		this.stopped = true;
		this.watch.thenAccept(Subscription::close);
		this.feeds.room().free(this.reserved.getAndSet(0));
	}

}
