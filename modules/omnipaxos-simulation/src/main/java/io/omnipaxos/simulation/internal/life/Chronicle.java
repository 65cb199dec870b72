package io.omnipaxos.simulation.internal.life;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

import io.omnipaxos.simulation.internal.jvm.Processor;

/** The last events of a simulation, for error messages. */
final class Chronicle {

	private static final int KEPT = 100;

	private final Processor processor;

	private final Deque<String> events = new ArrayDeque<>();

	private int hash;

	Chronicle(Processor processor) {
		this.processor = processor;
	}

	void add(Object event) {
		String line = String.format(Locale.ROOT, "%10.4f s  %s", this.processor.now() / 1e9, event);
		this.hash = 31 * this.hash + line.hashCode();
		this.events.add(line);
		if (this.events.size() > KEPT) {
			this.events.remove();
		}
	}

	List<String> events() {
		return List.copyOf(this.events);
	}

	/** Returns a hash that is equal for identical runs. */
	int hash() {
		return this.hash;
	}

}
