package io.omnipaxos.simulation.internal.life;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A copy of the entries that operators trim from a log. */
final class Archive {

	/** All texts below an index. */
	private final Map<Long, List<String>> texts = new HashMap<>(Map.of(0L, List.of()));

	void put(long index, List<String> below) {
		this.texts.put(index, below);
	}

	List<String> get(long index) {
		return Objects.requireNonNull(this.texts.get(index), () -> "No node has trimmed the log up to " + index);
	}

}
