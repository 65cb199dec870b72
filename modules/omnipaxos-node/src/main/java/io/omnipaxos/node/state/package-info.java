/**
 * Replicated state, based on a {@link io.omnipaxos.node.ReplicatedLog}: a plain object
 * that {@link io.omnipaxos.node.state.Command commands} change in the same order on every
 * node.
 * <p>
 * Begin with {@link io.omnipaxos.node.state.StateType} and
 * {@link io.omnipaxos.node.state.Replicated}. What is not public has three parts:
 * <ul>
 * <li>{@code LiveState} connects a state with its log, its callers and the clocks.
 * {@code Submissions} sends commands and {@code Callers} answers them,
 * {@code DueCommands} submits scheduled ones, {@code StateSnapshots} keeps the log short,
 * and {@code EventFeed} and {@code EffectFeed} deliver events.</li>
 * <li>{@code StateMachine} is what the log makes of the state. It has no thread, no clock
 * and no chance, and knows nothing of the first part. {@code Answers}, {@code OpenEvents}
 * and {@code Schedules} are what it remembers.</li>
 * <li>{@code StateEntryCodec} and {@code StateImage} are the bytes of entries and
 * snapshots.</li>
 * </ul>
 */
@NullMarked
package io.omnipaxos.node.state;

import org.jspecify.annotations.NullMarked;
