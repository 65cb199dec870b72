/**
 * Read barriers, from which a node learns how much of the log it has to decide before it
 * may answer a new read.
 * <p>
 * Invariant: a barrier covers every entry that any node had reported as decided before
 * the barrier was requested. So a leader only answers after a write quorum has confirmed
 * that it still obeys this leader, and includes what its followers may have decided.
 * <p>
 * Read {@link io.omnipaxos.core.internal.reads.ReadBarriers} first, which is used by the
 * reading node, then {@link io.omnipaxos.core.internal.reads.ReadRounds}, which is used
 * by the leader.
 */
@NullMarked
package io.omnipaxos.core.internal.reads;

import org.jspecify.annotations.NullMarked;
