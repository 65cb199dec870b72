package io.omnipaxos.simulation.internal.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The names in a directory, each with a {@link FileContent} or another directory.
 */
final class Directory {

	private final Map<String, Object> entries = new TreeMap<>();

	/** The names before each change that is not synced. */
	private final List<Map<String, Object>> unsynced = new ArrayList<>();

	Map<String, Object> entries() {
		return this.entries;
	}

	/** Has to be called before a change, which may be lost in a power failure. */
	void willChange() {
		this.unsynced.add(new TreeMap<>(this.entries));
	}

	void sync() {
		this.unsynced.clear();
	}

	/**
	 * Reverts the last changes that were not synced, as changes are made durable in
	 * order.
	 */
	void losePower(SplittableRandom random) {
		int kept = random.nextInt(this.unsynced.size() + 1);
		if (kept < this.unsynced.size()) {
			Map<String, Object> before = this.unsynced.get(kept);
			this.entries.clear();
			this.entries.putAll(before);
		}
		sync();
		this.entries.values().forEach((entry) -> {
			if (entry instanceof Directory directory) {
				directory.losePower(random);
			}
			else {
				((FileContent) entry).losePower(random);
			}
		});
	}

	/** Returns the size of everything in the directory. */
	long room() {
		return room((name) -> true);
	}

	/** Returns the size of the files whose names meet a condition. */
	long room(Predicate<String> condition) {
		long room = 0;
		for (Map.Entry<String, Object> entry : this.entries.entrySet()) {
			if (entry.getValue() instanceof Directory directory) {
				room += directory.room(condition);
			}
			else if (condition.test(entry.getKey())) {
				room += ((FileContent) entry.getValue()).room();
			}
		}
		return room;
	}

}
