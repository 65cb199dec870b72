package io.omnipaxos.work.internal.state;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The works in a table that wait for room in the heap.
 * <p>
 * They may hold that room themselves, if many have stored large results at once. So when
 * all wait, one after the other becomes the scout, which may exceed its level. If scouts
 * finish, the others get room. If they only grow, they stop at a ceiling.
 */
public final class RoomQueue {

	/** Percentage of the room that scouts may add. */
	private static final int RESERVE = 3;

	/** Their ids, by the one of the {@link Levels} below which they continue. */
	private final NavigableMap<Integer, Set<String>> ids = new TreeMap<>();

	private @Nullable String scout;

	private int ceiling;

	boolean isEmpty() {
		return this.ids.isEmpty();
	}

	public boolean contains(String id) {
		return this.ids.values().stream().anyMatch((same) -> same.contains(id));
	}

	public void add(String id, int level) {
		if (isEmpty() && !id.equals(this.scout)) {
			this.scout = null;
		}
		this.ids.computeIfAbsent(level, (first) -> new LinkedHashSet<>()).add(id);
	}

	void remove(String id) {
		this.ids.values().removeIf((same) -> same.remove(id) && same.isEmpty());
	}

	/** Returns the level below which a work may continue, whatever its own is. */
	public int ceilingOf(String id) {
		return id.equals(this.scout) ? this.ceiling : 0;
	}

	public boolean canContinue(WorkTable table, int level) {
		return this.ids.higherKey(level) != null || needsScout(table, level);
	}

	/** Chooses works that can continue, first those that have come furthest. */
	List<String> choose(WorkTable table, int level, int most) {
		if (this.ids.higherKey(level) != null) {
			this.scout = null;
			return this.ids.tailMap(level, false)
				.descendingMap()
				.values()
				.stream()
				.flatMap(Set::stream)
				.limit(most)
				.toList();
		}
		if (!needsScout(table, level)) {
			return List.of();
		}
		if (this.scout == null) {
			this.ceiling = level + RESERVE;
		}
		this.scout = this.ids.lastEntry().getValue().iterator().next();
		return List.of(this.scout);
	}

	private boolean needsScout(WorkTable table, int level) {
		return this.ids.higherKey(Levels.FIRST_STEP) != null && (this.scout == null || level < this.ceiling - 1)
				&& table.workers().values().stream().allMatch((worker) -> worker.works().isEmpty());
	}

}
