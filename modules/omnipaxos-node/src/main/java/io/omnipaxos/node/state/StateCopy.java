package io.omnipaxos.node.state;

/**
 * An immutable copy of a state.
 *
 * @param next index of the first command that it does not contain, whose events are the
 * next ones
 * @param state the state
 * @param <S> type of the state
 */
public record StateCopy<S>(long next, S state) {
}
