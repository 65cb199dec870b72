package io.omnipaxos.support.internal.shared;

import org.jspecify.annotations.Nullable;

/**
 * A workflow in the {@link WorkflowTable}. Its texts are JSON, except for the outcome of
 * a cancelled workflow.
 *
 * @param step the step at which it waits
 * @param outcome its result, or why it was cancelled
 * @param steps its steps for people who read the table. The library never parses them
 * @param data all that the library needs apart from the argument and the result
 */
public record WorkflowRow(Head head, @Nullable String step, @Nullable String argument, @Nullable String outcome,
		@Nullable String steps, String data) {

	/** The line of the workflows that have ended. Their place is the time of the end. */
	public static final String ENDED = "ended";

	/**
	 * How the lines of backlogs begin. Their places are no times, and are below all of
	 * those.
	 */
	public static final String BACKLOG = "backlog ";

	/**
	 * What can be read of many rows at once. Times are milliseconds of the epoch.
	 *
	 * @param revision index of the last entry of the log that has changed the workflow
	 * @param line {@link #ENDED}, or at most 40 characters that name what it waits for
	 * @param place orders the rows of a line
	 * @param length characters of the row's texts
	 */
	public record Head(String id, String method, String state, long started, long revision, String line, long place,
			int length) {
	}

}
