package io.omnipaxos.storage.tool;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

import io.omnipaxos.support.internal.shared.WorkflowRow;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows of workflows, and chooses those that return to the heap in a mode
 * without their table: all that have not ended, and as many of the latest finished ones
 * as that mode keeps by default.
 */
final class RowCensus {

	private static final int MOST_FINISHED = 100_000;

	/** For the IDs and outcomes of finished workflows. */
	private static final long MOST_CHARACTERS = 64L << 20;

	/** About what a workflow takes in the heap apart from its texts. */
	private static final int WORKFLOW_BYTES = 500;

	private static final Comparator<End> OLDEST_FIRST = Comparator.comparingLong(End::time).thenComparing(End::id);

	private final Queue<End> kept = new PriorityQueue<>(OLDEST_FIRST);

	private long keptCharacters;

	private @Nullable End latestLeftOut;

	private long finished;

	private long open;

	private long openCharacters;

	static boolean hasEnded(WorkflowRow row) {
		return row.head().line().equals(WorkflowRow.ENDED);
	}

	void add(WorkflowRow row) {
		if (!hasEnded(row)) {
			this.open++;
			this.openCharacters += lengthOf(row.argument()) + row.data().length();
			return;
		}
		this.finished++;
		if (returns(row)) {
			End end = End.of(row);
			this.kept.add(end);
			this.keptCharacters += end.inHeap();
		}
		while (this.kept.size() > MOST_FINISHED || this.keptCharacters > MOST_CHARACTERS) {
			this.latestLeftOut = this.kept.remove();
			this.keptCharacters -= this.latestLeftOut.inHeap();
		}
	}

	boolean returns(WorkflowRow row) {
		return !hasEnded(row) || this.latestLeftOut == null
				|| OLDEST_FIRST.compare(End.of(row), this.latestLeftOut) > 0;
	}

	boolean isEmpty() {
		return this.open + this.finished == 0;
	}

	/** Returns about how much the workflows that return add to their log. */
	long returningCharacters() {
		return this.openCharacters + this.kept.stream().mapToLong(End::inLog).sum();
	}

	String describe() {
		return "Table omnipaxos_workflow: %s workflows that wait, and %s finished ones".formatted(this.open,
				this.finished);
	}

	/** Some of the rows may be those of workflows that are in the heap already. */
	String describeReturn() {
		long bytes = this.openCharacters + this.keptCharacters + WORKFLOW_BYTES * (this.open + this.kept.size());
		long leftOut = this.finished - this.kept.size();
		return ("Only the mode 'database' has that table. Up to %s workflows that wait and %s finished ones return to"
				+ " the heap of each instance, where they need about %s MB of omnipaxos.state.max-size. %s")
			.formatted(this.open, this.kept.size(), (bytes >> 20) + 1, (leftOut == 0) ? "None is left out"
					: "%s older finished ones are left out, so their IDs can start again".formatted(leftOut));
	}

	private static int lengthOf(@Nullable String text) {
		return (text != null) ? text.length() : 0;
	}

	/** A finished workflow, with its characters in the heap and in an entry. */
	private record End(long time, String id, int inHeap, int inLog) {

		static End of(WorkflowRow row) {
			String id = row.head().id();
			int outcome = lengthOf(row.outcome());
			return new End(row.head().place(), id, id.length() + outcome, row.data().length() + outcome);
		}

	}

}
