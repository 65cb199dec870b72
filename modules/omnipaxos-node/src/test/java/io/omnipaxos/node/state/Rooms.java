package io.omnipaxos.node.state;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Rooms whose guests come and go, with events. */
final class Rooms {

	static final StateType<Rooms> TYPE = StateType.of(Rooms.class, Book.class, Flood.class, Forget.class)
		.publishing(RoomEvent.class);

	private static final AtomicInteger CALLS = new AtomicInteger();

	private final Map<String, String> guests = new TreeMap<>();

	Map<String, String> guests() {
		return Map.copyOf(this.guests);
	}

	sealed interface RoomEvent {

	}

	record Booked(String room, String guest) implements RoomEvent {
	}

	record Left(String room, String guest) implements RoomEvent {
	}

	record Book(String room, String guest) implements Command<Rooms, Long> {

		@Override
		public Long applyTo(Rooms rooms, Applied at) {
			if (rooms.guests.containsKey(this.room)) {
				at.publish(new Left(this.room, rooms.guests.get(this.room)));
			}
			at.publish(new Booked(this.room, this.guest));
			rooms.guests.put(this.room, this.guest);
			return at.index();
		}

	}

	record Flood(int count) implements Command<Rooms, Long> {

		@Override
		public Long applyTo(Rooms rooms, Applied at) {
			IntStream.range(0, this.count).forEach((i) -> at.publish(new Left("room " + i, "")));
			return at.index();
		}

	}

	/** Depends on the number of calls. */
	record Forget(String room) implements Command<Rooms, Long> {

		@Override
		public Long applyTo(Rooms rooms, Applied at) {
			at.publish(new Left(this.room, "guest " + CALLS.incrementAndGet()));
			return at.index();
		}

	}

}
