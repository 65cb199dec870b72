package io.omnipaxos.work.internal;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * How far the retry or cancellation of many workflows has come.
 *
 * @param operation {@code retry-all} or {@code cancel-all}
 * @param instance the instance that carries it out
 * @param updated when that has last reported it
 * @param expected about how many workflows were selected at first
 * @param state {@link #RUNNING}, {@link #DONE} or {@link #STOPPED}
 * @param reason why it has stopped
 */
public record ChangeRow(String id, String operation, Inspection.Selection selection, String instance, Instant begun,
		Instant updated, int changed, int expected, String state, @Nullable String reason) {

	public static final String RUNNING = "RUNNING";

	public static final String DONE = "DONE";

	public static final String STOPPED = "STOPPED";

	/** Returns it as one that has not reached its end. */
	public ChangeRow stopped(String why) {
		return new ChangeRow(this.id, this.operation, this.selection, this.instance, this.begun, this.updated,
				this.changed, this.expected, STOPPED, why);
	}

}
