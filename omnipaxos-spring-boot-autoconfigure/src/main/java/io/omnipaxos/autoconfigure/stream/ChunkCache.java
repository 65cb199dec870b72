package io.omnipaxos.autoconfigure.stream;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The latest chunks of all views, by the places that they follow. A chunk keeps its
 * {@link Room} while it is here, or a client holds it. For the thread of the hub.
 */
final class ChunkCache {

	/** Clients resume within this time, and erased data must not stay for long. */
	private static final Duration LIFETIME = Duration.ofSeconds(30);

	/** The oldest comes first. */
	private final Map<Place, Chunk> chunks = new LinkedHashMap<>();

	private final long size;

	private final Room room;

	/** The cost of the chunks that no client holds. */
	private long idle;

	/** The cost of the chunks that no client has taken, here or on their way here. */
	private final AtomicLong unread = new AtomicLong();

	ChunkCache(long size, Room room) {
		this.size = size;
		this.room = room;
	}

	@Nullable Chunk after(Place place) {
		return this.chunks.get(place);
	}

	/** Counts a chunk as unread. For any thread. */
	void expect(Chunk chunk) {
		this.unread.addAndGet(chunk.cost());
	}

	/** Returns the cost of all unread chunks. For any thread. */
	long unread() {
		return this.unread.get();
	}

	/** No longer counts a chunk as unread. */
	void settle(Chunk chunk) {
		if (!chunk.settled) {
			chunk.settled = true;
			this.unread.addAndGet(-chunk.cost());
		}
	}

	/** Adds the chunk for a place that has none. */
	void put(Place place, Chunk chunk) {
		this.chunks.put(place, chunk);
		chunk.cached = true;
		this.idle += chunk.cost();
	}

	Chunk hold(Chunk chunk) {
		this.idle -= (chunk.holders++ == 0) ? chunk.cost() : 0;
		chunk.markTaken();
		settle(chunk);
		return chunk;
	}

	void release(Chunk chunk) {
		chunk.holders--;
		if (chunk.holders == 0 && chunk.cached) {
			this.idle += chunk.cost();
		}
		else if (chunk.holders == 0) {
			this.room.free(chunk.room());
		}
	}

	/** Drops the oldest chunks that exceed the size. */
	void trim() {
		for (Iterator<Chunk> oldest = this.chunks.values().iterator(); this.idle > this.size;) {
			Chunk chunk = oldest.next();
			if (chunk.holders == 0) {
				oldest.remove();
				dropped(chunk);
			}
		}
	}

	void dropExpired(long now) {
		drop((chunk) -> now - chunk.createdAt > LIFETIME.toNanos());
	}

	void makeRoom() {
		drop((chunk) -> chunk.holders == 0 && chunk.room() > 0);
	}

	void drop(Predicate<Chunk> unwanted) {
		for (Iterator<Chunk> all = this.chunks.values().iterator(); all.hasNext();) {
			Chunk chunk = all.next();
			if (unwanted.test(chunk)) {
				all.remove();
				dropped(chunk);
			}
		}
	}

	private void dropped(Chunk chunk) {
		chunk.cached = false;
		settle(chunk);
		if (chunk.holders == 0) {
			this.idle -= chunk.cost();
			this.room.free(chunk.room());
		}
	}

	boolean isEmpty() {
		return this.chunks.isEmpty();
	}

}
