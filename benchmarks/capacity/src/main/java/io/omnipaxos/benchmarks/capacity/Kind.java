package io.omnipaxos.benchmarks.capacity;

import java.util.List;
import java.util.Locale;

/** What fills the heap. A value has 1,000 characters by default. */
enum Kind {

	/** Workflows with a value, behind the limit of their method. */
	BACKLOG,

	/** Workflows with a value and two short results, which sleep. */
	SLEEPING,

	/** Finished workflows, whose result is a value. */
	FINISHED(Signs.FORGOTTEN, Signs.FORGOTTEN),

	/** Parents of a hundred children, each of which sleeps with ten values. */
	CHILDREN,

	/** Workflows that store twenty values after they were accepted, and sleep. */
	RESULTS,

	/** Turns of a schedule that store a hundred values, and sleep. */
	TURNS(Signs.MEMORY_LOW, "wait, because the heap has no room"),

	/** Unread messages with a value, a hundred for each workflow. */
	MESSAGES,

	/** Scheduled commands with a value. */
	TIMERS,

	/** Events with a value, whose effect hangs. */
	EVENTS("effect-behind", Signs.REFUSED),

	/** Sessions of users, with a value. */
	SESSIONS("sessions-nearly-full", Signs.REFUSED),

	BUCKETS("The buckets take", Signs.REFUSED),

	/** Several of these in turns, until each is refused. */
	TOGETHER;

	private final String warning;

	private final String end;

	Kind() {
		this(Signs.MEMORY_LOW, Signs.REFUSED);
	}

	Kind(String warning, String end) {
		this.warning = warning;
		this.end = end;
	}

	/** Returns what health or the log says when the limit is near. */
	String warning() {
		return this.warning;
	}

	/** Returns what the log says when the limit is reached. */
	String end() {
		return this.end;
	}

	/** Returns the name of its durable method, if it has one. */
	String method() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns whether it leaves the heap on a database, and so reaches no limit there.
	 */
	boolean rests() {
		return List.of(BACKLOG, SLEEPING, FINISHED, RESULTS, TURNS, MESSAGES).contains(this);
	}

	/** Returns how many are added at once. */
	int portion() {
		return (this == CHILDREN) ? 20 : 500;
	}

	List<Kind> parts() {
		return (this == TOGETHER) ? List.of(BACKLOG, FINISHED, MESSAGES, TIMERS, EVENTS, SESSIONS, BUCKETS)
				: List.of(this);
	}

	/** Parts of the output of an instance. */
	static final class Signs {

		static final String REFUSED = "The benchmark was refused";

		/** In a large heap, this comes before the warning of the room. */
		static final String NEAR_CEILING = "of what a cluster can hold with any heap";

		private static final String MEMORY_LOW = "memory-low";

		/** Is in the warnings about dropped results, and about forgotten IDs. */
		private static final String FORGOTTEN = "instead of 7 days";

		private Signs() {
		}

	}

}
