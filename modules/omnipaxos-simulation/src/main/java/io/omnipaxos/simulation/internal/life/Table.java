package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.node.state.Event;

/**
 * The events that an application has stored in a database on a machine, which survives
 * the process. Rows and the position are changed atomically, as in a transaction.
 */
final class Table {

	private final List<Object> rows = new ArrayList<>();

	private long next;

	/** Returns the next position. */
	long next() {
		return this.next;
	}

	void add(List<? extends Event<?>> events, long next) {
		events.forEach((event) -> this.rows.add(event.value()));
		this.next = next;
	}

	void startOver(List<?> rows, long next) {
		this.rows.clear();
		this.rows.addAll(rows);
		this.next = next;
	}

	boolean has(List<?> expected) {
		return this.rows.equals(expected);
	}

}
