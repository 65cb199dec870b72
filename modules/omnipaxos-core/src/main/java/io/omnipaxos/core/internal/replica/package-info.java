/**
 * State that all parts of a replica share: the node and its log, the collected effects,
 * and what is known of the other nodes.
 * <p>
 * Invariant: all effects leave the replica through the
 * {@link io.omnipaxos.core.internal.replica.Outbox}, in the order in which they were
 * added.
 */
@NullMarked
package io.omnipaxos.core.internal.replica;

import org.jspecify.annotations.NullMarked;
