package io.omnipaxos.work.internal;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What transactions need for their starts, and for the rows of their steps. */
public interface DeferredStarts {

	/**
	 * Returns a start whose workflow only runs once a hold is released, or has expired.
	 */
	String hold(String start, String hold);

	/** Lets the workflows with a hold run. */
	void release(String hold);

	/**
	 * Counts a start against the limit of the heap until a future completes. Nothing
	 * repeats a start that has no row, so it can't wait for room, and gets that before
	 * the commit.
	 */
	void reserve(String start, CompletableFuture<?> until);

	/**
	 * Submits committed starts that have no rows, however full the heap is now.
	 * @return a future for each, whose callbacks must not wait
	 */
	List<CompletableFuture<Void>> startReserved(List<String> starts);

	/**
	 * Submits committed starts, of which those that fail will be repeated. None overtakes
	 * an earlier one of its key.
	 * @return a future for each, whose callbacks must not wait. It is refused if this
	 * node lacks the method
	 */
	List<CompletableFuture<Void>> startStored(List<String> starts);

	/**
	 * Returns those of some workflows that may still repeat a step that they have begun.
	 * The others have ended, or the log has the results of all their steps.
	 */
	CompletableFuture<List<String>> mayRepeatSteps(List<String> ids);

}
