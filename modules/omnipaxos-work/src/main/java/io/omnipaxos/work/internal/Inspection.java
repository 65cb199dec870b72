package io.omnipaxos.work.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * The workflows as operators see them, as far as this node knows. Thread-safe.
 */
public interface Inspection {

	/**
	 * Returns the most frequent causes of the present failures, and of the sagas that
	 * were undone in the last hour.
	 */
	CompletableFuture<List<Cause>> causes(int most);

	/** Counts the workflows that are done or cancelled, by the names of these states. */
	CompletableFuture<Map<String, Ends>> ends();

	/** Returns some of the selected workflows, the one that was started last first. */
	CompletableFuture<Listing> latest(Selection selection, int skipped, int most);

	/**
	 * Returns all about a workflow.
	 * @param values whether to include its argument and results, which are users' data
	 */
	CompletableFuture<Optional<WorkDetails>> details(String id, boolean values);

	/** Returns the methods that have a schedule on this node. */
	CompletableFuture<List<ScheduleRow>> schedules();

	/** Returns all methods. This visits every workflow. */
	CompletableFuture<List<MethodRow>> methods();

	/** Returns the methods of this node that no instance runs. */
	CompletableFuture<List<String>> methodsWithoutInstance();

	/**
	 * Returns, for each method of this node, how many runs have ended here with each
	 * outcome.
	 */
	Map<String, Map<String, Number>> outcomes();

	/** Retries the selected workflows, and returns their number. */
	CompletableFuture<Integer> retry(Selection selection);

	/** Cancels the selected workflows, and returns their number. */
	CompletableFuture<Integer> cancel(Selection selection);

	/**
	 * Returns the retries and cancellations of many workflows in the last hour, the
	 * latest first.
	 */
	CompletableFuture<List<ChangeRow>> changes();

	/** Returns whether a workflow is known to take an answer or a message of a name. */
	CompletableFuture<Expectation> expectation(String id, String name);

	/** Implemented by the library's own {@code DurableWork}. */
	interface Source {

		/** Returns the view for operators. */
		Inspection inspection();

	}

	/**
	 * Selects workflows. A component that is {@code null} selects all.
	 *
	 * @param state name of a constant of {@code WorkStatus.State}, or {@link #QUEUED}
	 * @param prefix beginning of the ids
	 * @param cause {@linkplain Cause#key key} of a cause
	 */
	record Selection(@Nullable String state, @Nullable String method, @Nullable String prefix, @Nullable String step,
			@Nullable String cause) {

		/**
		 * Stands for {@code WorkFilter.queued()}. An earlier release refuses it, whereas
		 * it would ignore a new field.
		 */
		public static final String QUEUED = "QUEUED";

		/** Selects all workflows. */
		public static final Selection ALL = new Selection(null, null, null, null, null);

	}

	/**
	 * How many of the workflows that are still known have ended in a state.
	 *
	 * @param minutes their number in each minute of the last hour, the present one last
	 */
	record Ends(int total, List<Integer> minutes) {
	}

	/**
	 * A method with a schedule.
	 *
	 * @param latest the workflow of its last turn, unless that was skipped or is
	 * forgotten
	 */
	record ScheduleRow(String method, String definition, @Nullable Instant next, @Nullable WorkRow latest) {
	}

	/**
	 * A page of workflows.
	 *
	 * @param total how many are selected, on all pages
	 */
	record Listing(int total, List<WorkRow> rows) {
	}

	/**
	 * The workflows that fail with one class of exception at one line, or with the same
	 * reason if that is not known.
	 *
	 * @param key selects them, on every node
	 * @param reason that of the example
	 * @param line the line that threw, if that is known
	 * @param retrying how many are neither failed nor stuck, because they try again
	 * @param undone how many have undone themselves in the last hour
	 * @param since when the example began to fail
	 * @param example id of the one that has been failing longest
	 */
	record Cause(String key, String reason, @Nullable String line, List<String> methods, int failed, int stuck,
			int retrying, int undone, Instant since, String example) {
	}

	/**
	 * What is known about the name of an answer or a message. A method may compute its
	 * names, so an unknown name may be right.
	 *
	 * @param known whether the workflow has come to the name, or its class has it
	 * @param meant the name that it waits for, if this one is a misspelling of that
	 */
	record Expectation(boolean known, @Nullable String meant) {
	}

}
