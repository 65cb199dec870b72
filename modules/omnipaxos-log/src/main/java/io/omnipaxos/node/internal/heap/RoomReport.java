package io.omnipaxos.node.internal.heap;

import java.util.List;
import java.util.Set;

/**
 * What an instance tells the others about its {@link Room}.
 *
 * @param limit bytes that its states may take
 * @param states names of their logs
 */
public record RoomReport(long limit, Set<String> states) {

	/** Reads what {@link #text} has written. */
	public static RoomReport of(String text) {
		List<String> lines = text.lines().toList();
		return new RoomReport(Long.parseLong(lines.get(0)), Set.copyOf(lines.subList(1, lines.size())));
	}

	public String text() {
		return this.limit + "\n" + String.join("\n", this.states);
	}

}
