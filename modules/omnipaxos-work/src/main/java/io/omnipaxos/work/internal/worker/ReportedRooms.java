package io.omnipaxos.work.internal.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.worker.Dispatcher.Room;

/** What the state knows of the rooms of a worker. Not thread-safe. */
final class ReportedRooms {

	private final Set<String> methods;

	private final Map<String, Integer> known = new HashMap<>();

	ReportedRooms(Set<String> methods) {
		this.methods = Set.copyOf(methods);
	}

	/** Compares them with the present ones. */
	Change compare(Function<String, Room> rooms) {
		Map<String, Integer> changed = new TreeMap<>();
		boolean urgent = false;
		for (String method : this.methods) {
			Room room = rooms.apply(method);
			int before = this.known.getOrDefault(method, 0);
			if (room.total() != before) {
				changed.put(method, room.total());
			}
			urgent |= before < room.now() || before > 2 * room.total();
		}
		return new Change(changed, urgent);
	}

	void stored(Report report) {
		this.known.putAll(report.rooms());
	}

	/** A report may or may not have been applied. */
	void inDoubt(Report report) {
		this.known.keySet().removeAll(report.rooms().keySet());
	}

	/**
	 * The rooms that have changed.
	 *
	 * @param urgent whether they are worth a report of their own. A little too much room
	 * is not, because the worker returns a surplus
	 */
	record Change(Map<String, Integer> rooms, boolean urgent) {
	}

}
