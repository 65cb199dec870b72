package io.omnipaxos.work.internal.state;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The works of a method that are ready, and how many of them each worker has room for.
 * Those that are to be undone come first, and the others in the order of their
 * {@linkplain Work#place places}.
 */
public final class MethodQueue {

	/**
	 * Ids by their ranks, for each {@link Work#failedAt}. So a worker passes over any
	 * number of works in one step. No lane is empty.
	 */
	private final Map<Long, NavigableMap<Long, String>> lanes = new TreeMap<>();

	/** How many works each worker may hold, by its number. */
	final Map<Long, Integer> rooms = new TreeMap<>();

	/** How many each one holds. */
	public final Map<Long, Integer> held = new TreeMap<>();

	/** Works that count against the rate, because their step may begin at any moment. */
	public final Set<String> expected = new HashSet<>();

	void add(String id, Work work, long place) {
		this.lanes.computeIfAbsent(work.failedAt, (first) -> new TreeMap<>())
			.put(work.cancelling ? rankOfUndo(place) : place, id);
	}

	/** The work may have been cancelled or retried since it was added. */
	void remove(String id, long place) {
		this.lanes.values()
			.removeIf((lane) -> (lane.remove(place, id) || lane.remove(rankOfUndo(place), id)) && lane.isEmpty());
	}

	boolean contains(String id, long place) {
		return this.lanes.values()
			.stream()
			.anyMatch((lane) -> id.equals(lane.get(place)) || id.equals(lane.get(rankOfUndo(place))));
	}

	private static long rankOfUndo(long place) {
		return Long.MIN_VALUE + place;
	}

	boolean isEmpty() {
		return this.lanes.isEmpty();
	}

	public int size() {
		return this.lanes.values().stream().mapToInt(Map::size).sum();
	}

	/** Returns the ids, each lane in its order. */
	public Stream<String> ids() {
		return this.lanes.values().stream().map(Map::values).flatMap(Collection::stream);
	}

	/** Returns the works that avoid a worker, in their order. */
	public Stream<String> failedAt(long worker) {
		return this.lanes.getOrDefault(worker, Collections.emptyNavigableMap()).values().stream();
	}

	/** Returns the first work of each lane, in their order. */
	public List<String> heads() {
		Map<Long, String> heads = new TreeMap<>();
		for (NavigableMap<Long, String> lane : this.lanes.values()) {
			Map.Entry<Long, String> first = Objects.requireNonNull(lane.firstEntry());
			heads.put(first.getKey(), first.getValue());
		}
		return List.copyOf(heads.values());
	}

	public boolean hasRoom(long worker) {
		return this.held.getOrDefault(worker, 0) < this.rooms.getOrDefault(worker, 0);
	}

}
