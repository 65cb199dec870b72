package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The latest events, the same on every node, for listeners that have not received them
 * yet. Their number and size are limited. The oldest are dropped, those of one command
 * together. For one thread.
 */
final class Events {

	static final int MAX = 100_000;

	/** Total bytes of all events. */
	static final int MAX_LENGTH = 16 << 20;

	/**
	 * Maximum number of events that are passed at once, in addition to the rest of the
	 * last command's events.
	 */
	static final int BATCH = 10_000;

	/** Bytes that an event takes in the heap, apart from its content. */
	private static final int OVERHEAD = 100;

	private static final Comparator<Published> BY_PLACE = Comparator.comparingLong(Published::index)
		.thenComparingInt(Published::number);

	/** Replaces an event that was dropped. */
	private static final Published GONE = new Published(-1, 0, "", new byte[0], 0, 0);

	/** In their order, after the positions of those that were dropped. */
	private final List<Published> events = new ArrayList<>();

	/** Bytes of heap that the events may take. */
	private final LongSupplier room;

	private int dropped;

	/** Position of the first event of the latest command. */
	private int latest;

	private long length;

	private long lengthOfLatest;

	/**
	 * The last dropped event of each type, without its content, by the names of the
	 * types. So a listener for rare events knows that it has missed none.
	 */
	private final Map<String, Published> lastDropped = new TreeMap<>();

	/**
	 * Index from which dropped events are known, because an earlier release may have
	 * written the snapshot.
	 */
	private long known;

	/** Index from which all events are kept. */
	private long first;

	/**
	 * Whether the published objects are kept, which about doubles the heap that an event
	 * takes.
	 */
	private final boolean immutable;

	Events() {
		this(() -> Long.MAX_VALUE, false);
	}

	Events(LongSupplier room, boolean immutable) {
		this.room = room;
		this.immutable = immutable;
	}

	/**
	 * Adds an event of the current command, and returns it in its stored form.
	 * @param stamp stamp of the command, or zero if it has none
	 * @throws IllegalStateException if a single command publishes more events than can be
	 * kept
	 */
	Published add(long index, long stamp, NamedType<Object> type, Object event) {
		byte[] content = type.encode(event);
		boolean begins = isEmpty() || this.events.get(this.events.size() - 1).index() != index;
		int number = begins ? 0 : this.events.size() - this.latest;
		long lengthOfCommand = (begins ? 0 : this.lengthOfLatest) + content.length;
		if (number == MAX || lengthOfCommand > MAX_LENGTH) {
			throw new IllegalStateException(
					"A command can publish at most %s events, with %s bytes in total".formatted(MAX, MAX_LENGTH));
		}
		Published published = this.immutable
				? new Published(index, number, type.name(), content, 0, stamp, new Published.Original(type, event))
				: new Published(index, number, type.name(), content, type.print(event, content), stamp);
		add(published);
		while (this.dropped < this.latest && isOverfull()) {
			dropOldest();
		}
		return published;
	}

	private boolean isOverfull() {
		long count = (long) this.events.size() - this.dropped;
		return count > MAX || this.length > MAX_LENGTH || heapBytes() > this.room.getAsLong();
	}

	long heapBytes() {
		return (this.immutable ? 2 : 1) * (this.length + ((long) this.events.size() - this.dropped) * OVERHEAD);
	}

	private void add(Published event) {
		if (event.number() == 0) {
			this.latest = this.events.size();
			this.lengthOfLatest = 0;
		}
		this.events.add(event);
		this.lengthOfLatest += event.content().length;
		this.length += event.content().length;
	}

	private void dropOldest() {
		long index = this.events.get(this.dropped).index();
		while (this.events.get(this.dropped).index() == index) {
			Published oldest = this.events.set(this.dropped++, GONE);
			this.length -= oldest.content().length;
			this.lastDropped.put(oldest.type(), oldest.withoutContent());
		}
		this.first = index + 1;
		if (this.dropped > this.events.size() / 2) {
			this.events.subList(0, this.dropped).clear();
			this.latest -= this.dropped;
			this.dropped = 0;
		}
	}

	/**
	 * Drops the events before an index. Those of the latest command only lose their
	 * content, because they are part of the digest.
	 * @return whether there were any
	 */
	boolean eraseBefore(long index) {
		long before = this.first;
		while (this.dropped < this.latest && this.events.get(this.dropped).index() < index) {
			dropOldest();
		}
		if (hasAny() && this.events.get(this.latest).index() < index) {
			there().replaceAll(Published::blank);
			there().forEach((event) -> this.lastDropped.put(event.type(), event.withoutContent()));
			this.length = 0;
			this.first = this.events.get(this.latest).index() + 1;
		}
		return this.first != before;
	}

	/** Returns whether a listener can still get an event. */
	boolean hasAny() {
		return !isEmpty() && this.events.get(this.latest).index() >= this.first;
	}

	boolean isEmpty() {
		return this.events.isEmpty();
	}

	/**
	 * Returns a digest of the latest command's events, or zero if there are none. Earlier
	 * events are not included, because their number may differ between nodes: releases
	 * write the same event with different sizes, so there is room for fewer or more.
	 */
	long digest() {
		return this.events.subList(this.latest, this.events.size()).stream().mapToLong(Published::digest).sum();
	}

	/**
	 * Returns the index from which other nodes also have the events, which may have room
	 * for fewer than this one.
	 */
	long common() {
		int size = this.events.size();
		return (size - this.dropped > MAX / 2) ? this.events.get(size - MAX / 2).index() : this.first;
	}

	/** Returns the index from which nodes also have the events if their heap is full. */
	long commonInFullHeap() {
		long bytes = 0;
		for (int i = this.events.size() - 1; i >= this.dropped; i--) {
			bytes += OVERHEAD + this.events.get(i).content().length;
			if (bytes > History.ALWAYS / 2) {
				return this.events.get(i).index() + 1;
			}
		}
		return this.first;
	}

	/** Returns all current events. */
	List<Published> all() {
		return hasAny() ? List.copyOf(there()) : List.of();
	}

	private List<Published> there() {
		return this.events.subList(this.dropped, this.events.size());
	}

	/** Returns the index from which all events of some types are kept. */
	long first(Predicate<String> types) {
		return endOfDropped(types).index() + 1;
	}

	/**
	 * Returns the last event of some types before an index, or {@code null} if there was
	 * none, or it is not known.
	 */
	@Nullable Published last(long before, Predicate<String> types) {
		List<Published> there = there();
		for (int i = placeOf(before) - 1; i >= 0; i--) {
			if (types.test(there.get(i).type())) {
				return there.get(i);
			}
		}
		return this.lastDropped.values()
			.stream()
			.filter((event) -> event.index() < before && types.test(event.type()))
			.max(BY_PLACE)
			.orElse(null);
	}

	/** Returns the position after which all events of some types are kept. */
	EventPosition endOfDropped(Predicate<String> types) {
		return this.lastDropped.values()
			.stream()
			.filter((event) -> types.test(event.type()))
			.map(EventPosition::after)
			.reduce(EventPosition.before(this.known), BinaryOperator.maxBy(EventPosition.ORDER));
	}

	/**
	 * Returns whether a watch of some types may continue at a position. One before
	 * dropped events needs no proof, because its watcher is told that it has missed them.
	 */
	boolean leadThrough(EventPosition position, Predicate<String> types) {
		int place = search(position);
		if (place >= 0) {
			return EventPosition.after(there().get(place)).equals(position);
		}
		EventPosition end = endOfDropped(types);
		return end.isAfter(position) || end.equals(position)
				|| this.lastDropped.values().stream().map(EventPosition::after).anyMatch(position::equals);
	}

	/** Returns some kept events after a position, of the commands before an index. */
	List<Published> after(EventPosition position, long next, int most) {
		int place = search(position);
		int begin = Math.max((place >= 0) ? place + 1 : -place - 1, placeOf(this.first));
		return List.copyOf(there().subList(begin, Math.max(begin, Math.min(begin + most, placeOf(next)))));
	}

	private int search(EventPosition position) {
		return Collections.binarySearch(there(),
				new Published(position.index(), position.number(), "", GONE.content(), 0, 0), BY_PLACE);
	}

	/** Returns the position of the first kept event from an index on. */
	private int placeOf(long index) {
		return -search(new EventPosition(index, -1, 0)) - 1;
	}

	/**
	 * Returns the next events, without those of a command that has failed with an error.
	 * @param index index of the first command
	 * @param next index of the next command
	 */
	Batch from(long index, long next) {
		List<Published> there = there().subList(0, placeOf(next));
		int begin = Math.min(placeOf(Math.max(index, this.first)), there.size());
		int end = Math.min(begin + BATCH, there.size());
		while (end > begin && end < there.size() && there.get(end).index() == there.get(end - 1).index()) {
			end++;
		}
		return new Batch(this.first, List.copyOf(there.subList(begin, end)),
				(end < there.size()) ? there.get(end).index() : next);
	}

	/** Captures all current events, so that any thread can write them. */
	Captured capture() {
		return new Captured(this.first, List.copyOf(there()), List.copyOf(this.lastDropped.values()), this.known);
	}

	/** Reads the data of {@link Captured#writeTo}. */
	void read(JsonParser json, Map<Long, Long> stamps, boolean onlyLatest) {
		this.first = json.nextLongValue(0);
		this.known = this.first;
		while (json.nextToken() == JsonToken.START_ARRAY) {
			add(Published.read(json, stamps));
			while (onlyLatest && this.dropped < this.latest) {
				dropOldest();
			}
		}
	}

	/** Reads the last dropped event of each type, which follows the others. */
	void readDropped(JsonParser json, Map<Long, Long> stamps) {
		this.known = json.nextLongValue(0);
		while (json.nextToken() == JsonToken.START_ARRAY) {
			Published event = Published.read(json, stamps);
			this.lastDropped.put(event.type(), event);
		}
	}

	/**
	 * Consecutive events.
	 *
	 * @param first index from which all events are kept
	 * @param events the events
	 * @param end index of the first command after them
	 */
	record Batch(long first, List<Published> events, long end) {
	}

	/**
	 * Captured events.
	 *
	 * @param first index from which all events are kept
	 * @param events the events
	 * @param lastDropped the last dropped event of each type
	 * @param known index from which dropped events are known
	 */
	record Captured(long first, List<Published> events, List<Published> lastDropped, long known) {

		void writeTo(JsonGenerator json) {
			json.writeStartArray();
			json.writeNumber(this.first);
			this.events.forEach((event) -> event.writeTo(json));
			json.writeEndArray();
		}

		/** Writes the dropped events, which earlier releases ignore. */
		void writeDroppedTo(JsonGenerator json) {
			json.writeStartArray();
			json.writeNumber(this.known);
			this.lastDropped.forEach((event) -> event.writeTo(json));
			json.writeEndArray();
		}

	}

}
