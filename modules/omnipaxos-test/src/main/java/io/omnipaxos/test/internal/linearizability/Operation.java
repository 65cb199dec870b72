package io.omnipaxos.test.internal.linearizability;

/**
 * An operation of a client with its answer and its times. Times may have any unit, which
 * has to be the same for all operations.
 *
 * @param <A> type of the operation with its answer
 * @param invoked time of the request
 * @param returned time of the answer; {@link #NEVER} if there was none. In that case, the
 * operation may be executed at any time, or never
 * @param action operation with its answer
 */
public record Operation<A>(long invoked, long returned, A action) {

	/** Means that there was no answer. */
	public static final long NEVER = Long.MAX_VALUE;

	public Operation {
		if (returned < invoked) {
			throw new IllegalArgumentException(
					"Nothing returns at %s that is invoked at %s".formatted(returned, invoked));
		}
	}

	/** Returns whether there was an answer. */
	public boolean isComplete() {
		return this.returned != NEVER;
	}

}
