package io.omnipaxos.benchmarks.database;

import java.io.Serializable;

/**
 * The argument of a job. Urgent jobs and short ones belong to different methods.
 *
 * @param number under which the start of an urgent job is timed
 */
record Job(int number) implements Serializable {

	static final Job SHORT = new Job(-1);

	/** Waits as for another service. It belongs to the method of the short ones. */
	static final Job SLOW = new Job(-2);

	static final int SLOW_MILLIS = 20;

	boolean isUrgent() {
		return this.number >= 0;
	}

}
