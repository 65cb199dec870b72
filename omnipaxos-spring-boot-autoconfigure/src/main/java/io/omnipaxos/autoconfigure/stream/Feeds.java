package io.omnipaxos.autoconfigure.stream;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;

import io.omnipaxos.node.UnknownPositionException;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;

/**
 * Provides the chunk that follows a place. Each place has a chunk or a feed, but never
 * both, so each entry is read once for all clients of a view. For the thread of the hub,
 * except for what a {@link FeedWatcher} needs.
 */
final class Feeds {

	private static final long MAX_READ_AHEAD = 1 << 20;

	private final Map<Place, Feed> feeds = new HashMap<>();

	/** The feeds that wait for room. */
	private final Queue<Feed> postponed = new ArrayDeque<>();

	private final Executor hub;

	private final EventFormat format;

	private final long cacheSize;

	private final Room room;

	private final ChunkCache cache;

	/** The equal part of each feed in one half of the cache. */
	private volatile long share;

	/**
	 * Creates the feeds of a hub.
	 * @param cacheSize bytes of the cache. Large events get twice as many
	 */
	Feeds(Executor hub, EventFormat format, long cacheSize) {
		this.hub = hub;
		this.format = format;
		this.cacheSize = cacheSize;
		this.room = new Room(2 * cacheSize);
		this.cache = new ChunkCache(cacheSize, this.room);
	}

	Executor hub() {
		return this.hub;
	}

	EventFormat format() {
		return this.format;
	}

	Room room() {
		return this.room;
	}

	/** Counts a new chunk as unread. */
	void expect(Chunk chunk) {
		this.cache.expect(chunk);
	}

	/**
	 * Returns how many bytes a watcher may be ahead of its clients, so that all unread
	 * chunks fit. Few watchers are ahead at once, so they can use the other half of the
	 * cache. If each had only its share, many watches would restart every few events.
	 */
	long readAhead() {
		return (this.cache.unread() < this.cacheSize / 2) ? MAX_READ_AHEAD : this.share;
	}

	/** Takes a chunk of a watcher whose feed has ended. */
	void discard(Chunk chunk) {
		this.cache.settle(chunk);
		this.room.free(chunk.room());
	}

	/** Lets a client {@linkplain Client#receive receive} a chunk, now or later. */
	void request(Place place, Client client) {
		Chunk chunk = this.cache.after(place);
		if (chunk != null) {
			client.receive(this.cache.hold(chunk));
			return;
		}
		Feed found = this.feeds.get(place);
		Feed feed = (found != null) ? found : new Feed(place);
		feed.waiting.add(client);
		feed.unused = false;
		if (found == null) {
			this.feeds.put(place, feed);
			start(feed, 0);
		}
		else if (feed.accepted) {
			client.accept();
		}
	}

	void cancel(Place place, Client client) {
		Feed feed = this.feeds.get(place);
		if (feed != null) {
			feed.waiting.remove(client);
		}
	}

	/** Takes back a chunk that a client has written, or no longer wants. */
	void release(Chunk chunk) {
		this.cache.release(chunk);
		this.cache.trim();
		if (chunk.room() > 0) {
			resume();
		}
	}

	private void start(Feed feed, long reserved) {
		shareCache();
		FeedWatcher watcher = new FeedWatcher(feed, this, reserved);
		feed.watcher = watcher;
		try {
			watcher.start(feed.place.position());
		}
		catch (IllegalArgumentException ex) {
			end(feed).forEach((client) -> client.refuse(HttpStatus.BAD_REQUEST, ex));
		}
	}

	private void shareCache() {
		this.share = Math.min(MAX_READ_AHEAD, this.cacheSize / 2 / Math.max(this.feeds.size(), 1));
	}

	void accepted(Feed feed) {
		feed.accepted = true;
		feed.waiting.forEach(Client::accept);
	}

	void arrived(Feed feed, Chunk chunk, boolean last) {
		this.feeds.remove(feed.place);
		this.cache.put(feed.place, chunk);
		feed.waiting.forEach((client) -> client.receive(this.cache.hold(chunk)));
		feed.waiting.clear();
		feed.place = chunk.next;
		feed.accepted = true;
		if (last || this.cache.after(feed.place) != null || this.feeds.putIfAbsent(feed.place, feed) != null) {
			end(feed);
		}
		this.cache.trim();
	}

	void postpone(Feed feed, long bytes) {
		feed.watcher = null;
		feed.lacking = bytes;
		this.postponed.add(feed);
		resume();
	}

	private void resume() {
		if (isShortOfRoom()) {
			this.cache.makeRoom();
		}
		while (isShortOfRoom() && this.room.tryTake(this.postponed.element().lacking)) {
			Feed feed = this.postponed.remove();
			start(feed, feed.lacking);
		}
	}

	boolean isShortOfRoom() {
		return !this.postponed.isEmpty();
	}

	/** The watch has ended, and has logged why. */
	void failed(Feed feed, @Nullable Throwable failure) {
		for (Client client : end(feed)) {
			if (failure instanceof UnknownPositionException unknown) {
				client.refuse(HttpStatus.GONE, unknown);
			}
			else {
				client.end();
			}
		}
	}

	/** Returns the clients that were waiting. */
	private List<Client> end(Feed feed) {
		Optional.ofNullable(feed.watcher).ifPresent(FeedWatcher::stop);
		feed.watcher = null;
		this.feeds.remove(feed.place, feed);
		this.postponed.remove(feed);
		shareCache();
		return List.copyOf(feed.waiting);
	}

	/** Ends the feeds that have lost their clients, and moves the others on. */
	void tick(long now) {
		for (Feed feed : List.copyOf(this.feeds.values())) {
			if (feed.unused) {
				end(feed);
			}
			else if (feed.watcher != null) {
				feed.watcher.passSkipped();
			}
			feed.unused = feed.waiting.isEmpty();
		}
		this.cache.dropExpired(now);
		resume();
	}

	/** Ends all feeds, after their clients. */
	void clear() {
		List.copyOf(this.feeds.values()).forEach(this::end);
		this.cache.drop((chunk) -> true);
	}

	boolean isEmpty() {
		return this.feeds.isEmpty() && this.cache.isEmpty();
	}

}
