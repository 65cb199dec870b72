package io.omnipaxos.test.internal.linearizability;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks whether a history is linearizable: whether each operation can be assigned a
 * point in time between its invocation and its return, so that executing them at these
 * points gives the same answers. An operation without an answer may be executed at any
 * later time, or never.
 * <p>
 * Source: Wing and Gong, "Testing and verifying concurrent objects" (1993), with Lowe's
 * improvement (2017): combinations of executed operations and their resulting state are
 * cached, so that none is tried twice.
 *
 * @param <S> states of the object
 * @param <A> type of the operations
 */
public final class LinearizabilityChecker<S, A> {

	private final Model<S, A> model;

	private final List<Operation<A>> operations;

	/** Operations that were assigned a point in time, by their index in the list. */
	private final BitSet done = new BitSet();

	private final Set<Configuration<S>> tried = new HashSet<>();

	private final Deque<Step<S>> steps = new ArrayDeque<>();

	private S state;

	private long unanswered;

	private LinearizabilityChecker(Model<S, A> model, List<Operation<A>> history) {
		this.model = model;
		this.operations = history.stream()
			.filter((operation) -> operation.isComplete() || model.maybeSeen(operation.action()))
			.sorted(Comparator.comparingLong(Operation::invoked))
			.toList();
		this.state = model.initial();
		this.unanswered = history.stream().filter(Operation::isComplete).count();
	}

	/**
	 * Returns whether a history is linearizable.
	 * @param history operations in any order
	 * @param model creates the model for a history, for example
	 * {@code RegisterModel::new}
	 */
	public static <S, A> boolean isLinearizable(List<Operation<A>> history,
			Function<List<Operation<A>>, ? extends Model<S, A>> model) {
		return new LinearizabilityChecker<>(model.apply(history), history).search();
	}

	private boolean search() {
		int candidate = 0;
		while (this.unanswered > 0) {
			int next = nextPossible(candidate);
			if (next >= 0) {
				doIt(next);
				candidate = 0;
			}
			else if (this.steps.isEmpty()) {
				return false;
			}
			else {
				candidate = undo() + 1;
			}
		}
		return true;
	}

	/**
	 * Returns the index of the next operation, from the given one on, that may be
	 * executed before all remaining ones, or -1.
	 */
	private int nextPossible(int from) {
		long earliestReturn = earliestReturn();
		for (int i = this.done.nextClearBit(from); i < this.operations.size(); i = this.done.nextClearBit(i + 1)) {
			Operation<A> operation = this.operations.get(i);
			if (operation.invoked() > earliestReturn) {
				return -1;
			}
			if (this.model.allows(this.state, operation.action()) && isNew(i, operation)) {
				return i;
			}
		}
		return -1;
	}

	private long earliestReturn() {
		long earliest = Operation.NEVER;
		for (int i = this.done.nextClearBit(0); i < this.operations.size(); i = this.done.nextClearBit(i + 1)) {
			Operation<A> operation = this.operations.get(i);
			if (operation.invoked() > earliest) {
				break;
			}
			earliest = Math.min(earliest, operation.returned());
		}
		return earliest;
	}

	private boolean isNew(int index, Operation<A> operation) {
		BitSet then = (BitSet) this.done.clone();
		then.set(index);
		return this.tried.add(new Configuration<>(then, this.model.after(this.state, operation.action())));
	}

	private void doIt(int index) {
		Operation<A> operation = this.operations.get(index);
		this.steps.push(new Step<>(index, this.state));
		this.state = this.model.after(this.state, operation.action());
		this.done.set(index);
		this.unanswered -= operation.isComplete() ? 1 : 0;
	}

	private int undo() {
		Step<S> last = this.steps.pop();
		this.state = last.stateBefore();
		this.done.clear(last.index());
		this.unanswered += this.operations.get(last.index()).isComplete() ? 1 : 0;
		return last.index();
	}

	/** An executed operation, and the state before it. */
	private record Step<S>(int index, S stateBefore) {
	}

	/** The executed operations and the resulting state, independent of their order. */
	private record Configuration<S>(BitSet done, S state) {
	}

}
