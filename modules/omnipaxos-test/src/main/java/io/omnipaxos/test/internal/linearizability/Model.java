package io.omnipaxos.test.internal.linearizability;

/**
 * Sequential behaviour of an object.
 *
 * @param <S> type of the states, which are immutable and compared by {@code equals}
 * @param <A> type of the operations with their answers
 */
public interface Model<S, A> {

	/** Returns the initial state. */
	S initial();

	/** Returns whether an operation can have this answer in a state. */
	boolean allows(S state, A action);

	/** Returns the state after an allowed operation. */
	S after(S state, A action);

	/**
	 * Returns whether another answer may depend on this operation. An unanswered
	 * operation on which no answer depends is treated as if it was never executed.
	 */
	boolean maybeSeen(A action);

}
