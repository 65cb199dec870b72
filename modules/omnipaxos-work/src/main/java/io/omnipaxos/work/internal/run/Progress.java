package io.omnipaxos.work.internal.run;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand;

/**
 * What the method publishes in a run. Each run publishes all earlier values again. So
 * only the latest of each name is stored, once the run has passed its stored steps.
 * Thread-safe.
 */
final class Progress {

	private final Journal journal;

	/** The values that may not be stored yet. */
	private final Map<String, Value> pending = new ConcurrentHashMap<>();

	/** Keeps a value of one branch from overtaking a later one of another. */
	private final Lock storing = new ReentrantLock();

	private volatile boolean discarded;

	/** The run has done something that no earlier one has. */
	private volatile boolean advanced;

	Progress(Journal journal) {
		this.journal = journal;
	}

	void publish(String name, Object value) {
		Collection<?> parts = (value instanceof Collection<?> elements) ? elements : List.of(value);
		this.pending.put(name, new Value(this.journal.values().write(value),
				parts.stream().filter(Objects::nonNull).<Class<?>>map(Object::getClass).distinct().toList()));
	}

	/**
	 * Stores nothing more, because the run may end before the place that earlier ones
	 * have reached.
	 */
	void discard() {
		this.discarded = true;
	}

	/** A branch was woken in this run. */
	void advance() {
		this.advanced = true;
	}

	/**
	 * A step begins. Outside of branches, nothing else runs that could replace the
	 * values.
	 */
	void beforeStep(Branch current) {
		advance();
		if (current.fork == null && !current.undoing) {
			store(current);
		}
		else {
			storeIfCurrent(current);
		}
	}

	/**
	 * Stores the values, unless the run still repeats an earlier one, and may replace
	 * them.
	 */
	void storeIfCurrent(Branch current) {
		if (this.advanced && !this.pending.isEmpty() && !this.journal.way.isPassed()) {
			store(current);
		}
	}

	void store(Branch current) {
		if (this.discarded || this.journal.cancelled.isDone()) {
			return;
		}
		this.storing.lock();
		try {
			this.pending.forEach((name, value) -> store(current, name, value));
		}
		finally {
			this.storing.unlock();
		}
	}

	private void store(Branch current, String name, Value value) {
		String json = value.json();
		Snapshot work = this.journal.work;
		if (!json.equals(work.progress().get(name))) {
			value.classes().forEach((type) -> this.journal.dropped.beforeStoring(current, type));
			try {
				this.journal.tell(current, new RunCommand.Publish(work.id(), this.journal.turn, name, json));
			}
			catch (WorkRefusedException | IllegalArgumentException ex) {
				throw current.leave(Why.FAILED, "'%s' can't be published: %s".formatted(name, ex.getMessage()));
			}
			work.progress().put(name, json);
		}
		this.pending.remove(name, value);
	}

	/** A value, and its class or those of its elements. */
	private record Value(String json, List<Class<?>> classes) {
	}

}
