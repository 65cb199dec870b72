package io.omnipaxos.node.state;

import org.jspecify.annotations.Nullable;

/**
 * A change of a replicated state, with a result. It should be a record: it is written to
 * the log as JSON, like an entry, and applied on every node.
 * <p>
 * <b>What a released command does must never change.</b> Nodes apply old commands again
 * whenever they start, and nodes of two versions apply the same ones during an upgrade.
 * For new behaviour, add a new type of command, and submit it once every node knows it. A
 * node that reads an unknown command stops there until you upgrade it.
 *
 * @param <S> type of the state
 * @param <R> type of the result, which is also written as JSON
 */
public interface Command<S, R extends @Nullable Object> {

	/**
	 * Changes the state, and returns the result. Must do the same on every node, so it
	 * may only use the state, this command and {@code at}. It must not use a clock, other
	 * random numbers, the order of a {@code HashSet} or {@code HashMap}, or other
	 * services.
	 * <p>
	 * An exception is a result, which is the same on every node, and the next command is
	 * applied. <b>Nothing is rolled back:</b> check first, then change.
	 * @param state the state, which no other thread uses meanwhile
	 * @param at index, time and random numbers
	 * @return result, which only the caller gets
	 */
	R applyTo(S state, Applied at);

}
